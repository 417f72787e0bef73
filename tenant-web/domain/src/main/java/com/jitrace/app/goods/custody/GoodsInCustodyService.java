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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    @Inject
    GoodsInCustodyService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository,
            UnitRepository unitRepository,
            GoodsSumQueries goodsSumQueries) {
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
                () -> readModelQueries.held(own, ReadModelQueries.Side.IN_STOCK, offset, ROWS_MAX).stream()
                        .map(row -> lot(row))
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
                () -> readModelQueries.held(own, ReadModelQueries.Side.INCOMING, offset, ROWS_MAX).stream()
                        .map(row -> lot(row))
                        .toList());
    }

    /** Goods that this organisation sent and that were not received yet. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<UnderWay> underWay(int offset) {
        List<PartyId> own = parties();
        return unitOfWork.inTransaction(
                () -> readModelQueries.held(own, ReadModelQueries.Side.SENT, offset, ROWS_MAX).stream()
                        .map(row -> underWay(row))
                        .toList());
    }

    private UnderWay underWay(ItemRun row) {
        long since = readModelQueries.journey(row.ref(), row.run().first()).stream()
                .filter(event -> event.act().equals("ship"))
                .mapToLong(event -> event.blockTime())
                .max()
                .orElse(0);
        TransitTime time = new TransitTime(goodsSumQueries.usualTransitMillis(
                GoodsSumKey.of(row.ref(), row.run().state())));
        return new UnderWay(
                lot(row), row.run().state().addressee(), since, since > 0 && unitOfWork.now() > time.due(since));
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
                        unitRepository.contents(unit.id()).stream()
                                .map(row -> lot(row))
                                .toList(),
                        unitRepository.inside(unit.id()).stream()
                                .map(PackedUnit::id)
                                .toList(),
                        unitRepository.journey(unit.id()),
                        unitRepository.regions(unit.id()))));
    }

    /** The cases on a pallet that still have items, by their numbers. */
    public List<CaseOnPallet> casesOn(String pallet) {
        return unit(pallet).stream()
                .flatMap(view -> unitOfWork
                        .readOnly(() -> unitRepository.contentsOfEach(view.units()).entrySet().stream()
                                .map(one -> new CaseOnPallet(
                                        one.getKey(),
                                        unitLabelRepository.sscc(one.getKey()).orElse(one.getKey()),
                                        one.getValue().stream()
                                                .mapToInt(row -> row.run().count())
                                                .sum()))
                                .sorted(Comparator.comparing(CaseOnPallet::number))
                                .toList())
                        .stream())
                .toList();
    }

    private Lot lot(ItemRun row) {
        ItemState state = row.run().state();
        return new Lot(
                row.ref(),
                row.run().first(),
                row.run().last(),
                state.status(),
                state.place(),
                state.unit(),
                state.unit().isEmpty()
                        ? ""
                        : unitLabelRepository.sscc(state.unit()).orElse(""));
    }

    private OrganisationId self() {
        return unitOfWork.user().organisation();
    }

    private List<PartyId> parties() {
        return organisationDirectory.partyIds(self());
    }
}
