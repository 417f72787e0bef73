package com.jitrace.app.channel.inspection;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the items for which the label of one of the brand's cases or pallets stands. */
@Dependent
class InspectedUnitReader {
    private static final int ITEMS_MAX = 50;

    private final UnitOfWork unitOfWork;
    private final UnitLabelRepository unitLabelRepository;
    private final UnitRepository unitRepository;
    private final ItemCodeAccessService itemCodeAccessService;

    @Inject
    InspectedUnitReader(
            UnitOfWork unitOfWork,
            UnitLabelRepository unitLabelRepository,
            UnitRepository unitRepository,
            ItemCodeAccessService itemCodeAccessService) {
        this.unitOfWork = unitOfWork;
        this.unitLabelRepository = unitLabelRepository;
        this.unitRepository = unitRepository;
        this.itemCodeAccessService = itemCodeAccessService;
    }

    /** The codes of its first items; empty for any other text. Call it outside transactions. */
    List<Code> codesIn(String scanned) {
        OrganisationId brand = unitOfWork.user().organisation();
        return unitOfWork
                .readOnly(() ->
                        unitLabelRepository.unit(scanned).map(this::contents).orElse(List.of()))
                .stream()
                .flatMap(items -> IntStream.rangeClosed(items.first(), items.last())
                        .mapToObj(index -> new ItemNumberRange(items.ref(), index, index)))
                .distinct()
                .limit(ITEMS_MAX)
                .flatMap(item -> itemCodeAccessService.item(brand, item.ref(), item.first()).stream())
                .map(IssuedItem::code)
                .toList();
    }

    /** A case that the record has emptied stands for what was packed into it. */
    private List<ItemNumberRange> contents(String unit) {
        List<ItemNumberRange> present = unitRepository.contents(unit).stream()
                .map(row -> new ItemNumberRange(
                        row.ref(), row.run().first(), row.run().last()))
                .toList();
        return present.isEmpty()
                ? unitRepository.packings(unit).stream()
                        .map(step -> new ItemNumberRange(step.ref(), step.first(), step.last()))
                        .toList()
                : present;
    }
}
