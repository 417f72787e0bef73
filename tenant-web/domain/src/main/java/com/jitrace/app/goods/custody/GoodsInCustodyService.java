package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.TransitTime;
import com.jitrace.app.sync.readmodel.UnitHistoryStep;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What an organisation holds, expects and has sent, according to the chain. */
@ApplicationScoped
public class GoodsInCustodyService {
    /** Most runs of each list in one answer. */
    public static final int ROWS_MAX = 500;

    /**
     * A run of items.
     *
     * @param place ISO 3166-2 region where they were last received or released, or ""
     * @param unit the unit that directly contains them, or ""
     * @param sscc the number on that unit's label, or ""
     */
    public record Lot(BatchRef ref, int first, int last, String status, String place, String unit, String sscc) {
        public int count() {
            return new IndexSpan(first, last).count();
        }
    }

    /**
     * Goods that this organisation sent and that were not received yet.
     *
     * @param to party id
     * @param since when the shipment was certified, milliseconds since 1970, UTC; 0 = unknown
     * @param late whether it takes longer than its {@link TransitTime} allows
     */
    public record UnderWay(Lot lot, PartyId to, long since, boolean late) {}

    /** @param number on its label, or its id */
    public record CaseOnPallet(String id, String number, int items) {}

    /** A unit whose contents this organisation may see. */
    public record UnitView(
            PackedUnit unit,
            String sscc,
            List<Lot> contents,
            List<String> units,
            List<UnitHistoryStep> journey,
            Map<Long, String> regions) {
        /** Where a step was recorded; "" when it names no place, or this organisation was not told of it. */
        public String region(UnitHistoryStep step) {
            return regions.getOrDefault(step.leafIndex(), "");
        }

        public int count() {
            return contents.stream().mapToInt(Lot::count).sum();
        }
    }

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final UnitLabelRepository unitLabelRepository;
    private final UnitRepository unitRepository;
    private final GoodsSumQueries goodsSumQueries;
    private final ItemEventRepository itemEventRepository;

    @Inject
    GoodsInCustodyService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository,
            UnitRepository unitRepository,
            GoodsSumQueries goodsSumQueries,
            ItemEventRepository itemEventRepository) {
        this.itemEventRepository = itemEventRepository;
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.unitLabelRepository = unitLabelRepository;
        this.unitRepository = unitRepository;
        this.goodsSumQueries = goodsSumQueries;
    }

    /** Goods that this organisation holds, sorted by place. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<Lot> stock(int offset) {
        List<PartyId> own = parties();
        return unitOfWork.inTransaction(
                () -> lots(readModelQueries.held(own, ReadModelQueries.Side.IN_STOCK, offset, ROWS_MAX)).stream()
                        .sorted(Comparator.comparing(Lot::place)
                                .thenComparing(Lot::ref)
                                .thenComparing(Lot::first))
                        .toList());
    }

    /** Goods that others sent to this organisation. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<Lot> incoming(int offset) {
        List<PartyId> own = parties();
        return unitOfWork.inTransaction(
                () -> lots(readModelQueries.held(own, ReadModelQueries.Side.INCOMING, offset, ROWS_MAX)));
    }

    /** Goods that this organisation sent and that were not received yet. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<UnderWay> underWay(int offset) {
        List<PartyId> own = parties();
        return unitOfWork.inTransaction(
                () -> underWay(readModelQueries.held(own, ReadModelQueries.Side.SENT, offset, ROWS_MAX)));
    }

    /** @param rows by batch and index */
    private List<UnderWay> underWay(List<ItemRun> rows) {
        Map<String, String> labels = labels(rows);
        Map<GoodsSumKey, Long> usualMillis = goodsSumQueries.usualTransitMillis(rows.stream()
                .map(row -> GoodsSumKey.of(row.ref(), row.run().state()))
                .toList());
        Map<BatchRef, List<ItemJourneyStep>> shipments = shipmentsOfFirstItems(rows);
        return rows.stream()
                .map(row -> {
                    int item = row.run().first();
                    long since = shipments.getOrDefault(row.ref(), List.of()).stream()
                            .filter(step -> step.first() <= item && item <= step.last())
                            .mapToLong(ItemJourneyStep::blockTime)
                            .max()
                            .orElse(0);
                    TransitTime time = new TransitTime(usualMillis.getOrDefault(
                            GoodsSumKey.of(row.ref(), row.run().state()), 0L));
                    return new UnderWay(
                            lot(row, labels),
                            row.run().state().addressee(),
                            since,
                            since > 0 && unitOfWork.now() > time.due(since));
                })
                .toList();
    }

    /** By batch; shipments of neighbouring items may be among them. */
    private Map<BatchRef, List<ItemJourneyStep>> shipmentsOfFirstItems(List<ItemRun> rows) {
        Map<BatchRef, List<ItemJourneyStep>> shipments = new HashMap<>();
        rows.stream()
                .collect(Collectors.groupingBy(
                        ItemRun::ref,
                        Collectors.mapping(
                                row -> new IndexSpan(
                                        row.run().first(), row.run().first()),
                                Collectors.toList())))
                .forEach((ref, items) -> shipments.put(
                        ref,
                        itemEventRepository.near(ref, items, Long.MAX_VALUE).stream()
                                .filter(step -> step.act().equals("ship"))
                                .toList()));
        return shipments;
    }

    /** A unit by its id or SSCC. Units that this organisation may not see give the same empty answer as units that do not exist. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public Optional<UnitView> unit(String named) {
        HashSet<PartyId> own = new HashSet<>(parties());
        return unitOfWork.inTransaction(() -> unitLabelRepository
                .unit(named)
                .flatMap(id -> unitRepository.find(id))
                .filter(unit -> unitLabelRepository.concerns(unit, own))
                .map(unit -> new UnitView(
                        unit,
                        unitLabelRepository.sscc(unit.id()).orElse(""),
                        lots(unitRepository.contents(unit.id())),
                        unitRepository.inside(unit.id()).stream()
                                .map(PackedUnit::id)
                                .toList(),
                        unitRepository.journey(unit.id()),
                        unitRepository.regions(unit.id()))));
    }

    /** The cases on a pallet that still have items, by their numbers. */
    public List<CaseOnPallet> casesOn(String pallet) {
        return unit(pallet)
                .map(view -> unitOfWork.readOnly(() -> cases(view.units())))
                .orElse(List.of());
    }

    private List<CaseOnPallet> cases(List<String> units) {
        Map<String, String> labels = unitLabelRepository.numbers(units);
        return unitRepository.contentsOfEach(units).entrySet().stream()
                .map(one -> new CaseOnPallet(
                        one.getKey(),
                        labels.getOrDefault(one.getKey(), one.getKey()),
                        one.getValue().stream()
                                .mapToInt(row -> row.run().count())
                                .sum()))
                .sorted(Comparator.comparing(CaseOnPallet::number))
                .toList();
    }

    private List<Lot> lots(List<ItemRun> rows) {
        Map<String, String> labels = labels(rows);
        return rows.stream().map(row -> lot(row, labels)).toList();
    }

    /** The numbers of the units that these runs are in. */
    private Map<String, String> labels(List<ItemRun> rows) {
        return unitLabelRepository.numbers(
                rows.stream().map(row -> row.run().state().unit()).collect(Collectors.toSet()));
    }

    private static Lot lot(ItemRun row, Map<String, String> labels) {
        ItemState state = row.run().state();
        return new Lot(
                row.ref(),
                row.run().first(),
                row.run().last(),
                state.status(),
                state.place(),
                state.unit(),
                labels.getOrDefault(state.unit(), ""));
    }

    private OrganisationId self() {
        return unitOfWork.user().organisation();
    }

    private List<PartyId> parties() {
        return organisationDirectory.partyIds(self());
    }
}
