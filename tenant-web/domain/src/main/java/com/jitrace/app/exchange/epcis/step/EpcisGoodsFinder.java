package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the items and units behind a document's EPCs, as far as its sender may know them. */
@ApplicationScoped
class EpcisGoodsFinder {

    private final Databases databases;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final UnitLabelRepository unitLabelRepository;
    private final ItemCodeAccessService itemCodeAccessService;
    private final EpcisGoodsQueries epcisGoodsQueries;
    private final UnitRepository unitRepository;

    @Inject
    EpcisGoodsFinder(
            Databases databases,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            UnitLabelRepository unitLabelRepository,
            ItemCodeAccessService itemCodeAccessService,
            EpcisGoodsQueries epcisGoodsQueries,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.unitLabelRepository = unitLabelRepository;
        this.itemCodeAccessService = itemCodeAccessService;
        this.epcisGoodsQueries = epcisGoodsQueries;
        this.unitRepository = unitRepository;
    }

    DocumentEpcResolver of(
            OrganisationId self, EpcisDocumentOutline outline, BrandSerialSchemes serials, EpcisStepPlan plan) {
        Map<String, Code> codes = new HashMap<>();
        outline.epcs.forEach(epc -> Code.read(Epc.part(epc, "21")).ifPresent(code -> codes.put(epc, code)));
        Map<String, IssuedItem> items = located(self, codes);
        items.putAll(located(
                self,
                accessCheckedCodeResolver.read(
                        self,
                        outline.epcs.stream()
                                .filter(epc -> !items.containsKey(epc)
                                        && (!epc.startsWith(Epc.HOST)
                                                || serials.adopting().contains(Epc.part(epc, "01"))))
                                .toList())));
        List<String> numbers = outline.epcs.stream()
                .filter(epc -> !items.containsKey(epc))
                .map(DocumentEpcResolver::label)
                .filter(label -> !label.isEmpty())
                .toList();
        // a label is copied to its receiver before the shipment is final
        Set<String> packed = databases.readOnly(self, () -> {
            Map<String, String> ids = unitLabelRepository.units(numbers);
            Set<String> known = unitRepository.findAll(List.copyOf(ids.values())).stream()
                    .map(PackedUnit::id)
                    .collect(Collectors.toSet());
            return ids.keySet().stream()
                    .filter(label -> known.contains(ids.get(label)))
                    .collect(Collectors.toSet());
        });
        Map<BatchRef, Optional<RevealedCodes>> opened = new HashMap<>();
        return new DocumentEpcResolver(
                items,
                outline.parents,
                packed,
                new DocumentPackingTracker(unit -> contents(self, unit, plan, opened)),
                serials);
    }

    private Map<String, IssuedItem> located(OrganisationId self, Map<String, Code> codes) {
        Map<Code, IssuedItem> issued = accessCheckedCodeResolver.locate(self, codes.values());
        Map<String, IssuedItem> items = new HashMap<>();
        codes.forEach((epc, code) -> Optional.ofNullable(issued.get(code))
                .filter(item -> !epc.startsWith(Epc.HOST) || item.gtin().value().equals(Epc.part(epc, "01")))
                .ifPresent(item -> items.put(epc, item)));
        return items;
    }

    private DocumentPackingTracker.Contents contents(
            OrganisationId self, String name, EpcisStepPlan plan, Map<BatchRef, Optional<RevealedCodes>> opened) {
        DocumentPackingTracker.Contents contents = DocumentPackingTracker.Contents.none();
        databases
                .readOnly(self, () -> unitLabelRepository.unit(name).map(id -> epcisGoodsQueries.findUnit(id)))
                .ifPresent(unit -> {
                    plan.countLoaded(unit.items().stream()
                            .mapToInt(ItemNumberRange::count)
                            .sum());
                    contents.units().addAll(unit.units());
                    for (ItemNumberRange some : unit.items()) {
                        opened.computeIfAbsent(
                                        some.ref(),
                                        ref -> itemCodeAccessService.open(
                                                self, CodePurpose.UNIT_CONTENTS, ref, some.count()))
                                .ifPresent(codes -> IntStream.rangeClosed(some.first(), some.last())
                                        .mapToObj(codes::item)
                                        .forEach(contents.items()::add));
                    }
                });
        return contents;
    }
}
