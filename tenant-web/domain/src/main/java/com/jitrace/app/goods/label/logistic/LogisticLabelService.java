package com.jitrace.app.goods.label.logistic;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes the cases and pallets that the signed-in organisation may see, for their labels and packing lists. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class LogisticLabelService {
    public static final int LABELS_PER_FILE_MAX = 500;
    public static final int LISTED_CASES_MAX = 5_000;

    /** Which cases are meant. */
    public sealed interface Cases {}

    /** @param unit an SSCC or id */
    public record Inside(String unit) implements Cases {}

    /** Those with items of one of the brand's own batches. */
    public record OfBatch(BatchRef ref) implements Cases {}

    private final UnitOfWork unitOfWork;
    private final SelectionResolver resolver;
    private final UnitLabelRepository unitLabelRepository;
    private final UnitContentCounter unitContentCounter;
    private final UnitRepository unitRepository;

    @Inject
    LogisticLabelService(
            UnitOfWork unitOfWork,
            SelectionResolver resolver,
            UnitLabelRepository unitLabelRepository,
            UnitContentCounter unitContentCounter,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.resolver = resolver;
        this.unitLabelRepository = unitLabelRepository;
        this.unitContentCounter = unitContentCounter;
        this.unitRepository = unitRepository;
    }

    /** The unit with this SSCC or id, even while its packing is pending; empty if it is unknown or holds nothing. */
    public Optional<LogisticUnit> find(String named) {
        OrganisationId self = unitOfWork.user().organisation();
        List<SelectionBrandShare> shares =
                resolver.resolve(self, new GoodsSelection.OfUnit(named)).shares();
        return SelectionBrandShare.unitsOf(shares).stream()
                .findFirst()
                .flatMap(unit -> describe(unit, resolver.pieces(self, shares.getFirst())));
    }

    public int count(Cases cases) {
        return ids(cases).size();
    }

    /** Those that the chain has, in the order of their numbers. */
    public List<LogisticUnit> list(Cases cases, int offset, int rowsMax) {
        return ids(cases).stream()
                .skip(offset)
                .limit(rowsMax)
                .flatMap(unit -> describe(
                        unit,
                        read(() -> ItemSet.of(unitRepository.contents(unit).stream()
                                .map(row ->
                                        ItemNumberRange.of(row.ref(), row.run().span()))
                                .toList())))
                        .stream())
                .toList();
    }

    /** Empty when nothing is packed. The caller has checked {@link #count} against {@link #LISTED_CASES_MAX}. */
    public Optional<PackingListFile> packingList(Cases cases) {
        List<LogisticUnit> inner = list(cases, 0, LISTED_CASES_MAX);
        return switch (cases) {
            case Inside inside ->
                find(inside.unit())
                        .map(unit -> new PackingListFile(
                                sender(), unit.number(), unit.contents(), inner.isEmpty() ? List.of(unit) : inner));
            case OfBatch batch ->
                inner.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new PackingListFile(
                                sender(),
                                batch.ref().value(),
                                UnitContentCounter.summed(inner.stream().flatMap(one -> one.contents().stream())),
                                inner));
        };
    }

    /** The name at the top of the labels. */
    public String sender() {
        return unitOfWork.user().organisationName();
    }

    private List<String> ids(Cases cases) {
        return switch (cases) {
            case Inside inside -> {
                List<String> outer = resolver.unit(unitOfWork.user().organisation(), inside.unit()).stream()
                        .toList();
                yield read(() -> unitLabelRepository.unitsInside(outer));
            }
            case OfBatch batch -> read(() -> unitLabelRepository.labelledUnitsOfOwnBatch(batch.ref()));
        };
    }

    private Optional<LogisticUnit> describe(String unit, ItemSet pieces) {
        return pieces.isEmpty()
                ? Optional.empty()
                : Optional.of(unitContentCounter.describe(
                        read(() -> unitLabelRepository.sscc(unit)).orElse(unit), pieces));
    }

    private <T> T read(Supplier<T> queries) {
        return unitOfWork.readOnly(queries);
    }
}
