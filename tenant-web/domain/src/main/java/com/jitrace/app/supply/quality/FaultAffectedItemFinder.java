package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.supply.recall.RecallQueries;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.WhereUsedFinder;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the items that a brand's notices, recalls and holds concern now, with all that contain them. Call it outside transactions. */
@ApplicationScoped
class FaultAffectedItemFinder {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final WhereUsedFinder whereUsedFinder;
    private final PartHoldRepository partHoldRepository;
    private final QualityNoticeRepository qualityNoticeRepository;
    private final RecallQueries recallQueries;
    private final PartQueries partQueries;

    @Inject
    FaultAffectedItemFinder(
            Databases databases,
            ReadModelQueries readModelQueries,
            WhereUsedFinder whereUsedFinder,
            PartHoldRepository partHoldRepository,
            QualityNoticeRepository qualityNoticeRepository,
            RecallQueries recallQueries,
            PartQueries partQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.whereUsedFinder = whereUsedFinder;
        this.partHoldRepository = partHoldRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
        this.recallQueries = recallQueries;
        this.partQueries = partQueries;
    }

    /** Holds come last, with only the items that no other warning has. */
    List<SuppliedGoodsWarning> all(OrganisationId brand) {
        List<SuppliedGoodsWarning> all = new ArrayList<>();
        for (QualityNotice notice : databases.inTransaction(brand, qualityNoticeRepository::warningCustomers)) {
            String words = notice.customerWords().isEmpty()
                    ? StandardHoldReasons.CRITICAL_FAULT.stored()
                    : notice.customerWords();
            all.add(new SuppliedGoodsWarning(
                    notice.id(), fault(words, notice.finding().severity()), ofNotice(brand, notice)));
        }
        databases.inTransaction(brand, readModelQueries::recallsInForce).stream()
                .map(CertifiedRecall::doc)
                .distinct()
                .forEach(document -> all.add(new SuppliedGoodsWarning(
                        "recall " + document,
                        fault(StandardHoldReasons.RECALLED.stored(), FaultSeverity.CRITICAL),
                        ofRecalls(brand, flag -> flag.doc().equals(document)))));
        all.add(new SuppliedGoodsWarning(
                "holds",
                fault(StandardHoldReasons.HELD.stored(), FaultSeverity.MAJOR),
                ofHolds(brand, PartHoldRepository::allInForce).without(SuppliedGoodsWarning.itemsOf(all))));
        return all;
    }

    private static DefectAndRemedyText fault(String words, FaultSeverity severity) {
        return new DefectAndRemedyText(
                words,
                (severity == FaultSeverity.CRITICAL ? StandardHoldReasons.STOP_USING : StandardHoldReasons.ASK_SUPPLIER)
                        .stored(),
                severity);
    }

    ItemSet ofNotice(OrganisationId brand, QualityNotice notice) {
        return affected(
                brand,
                databases.inTransaction(brand, () -> qualityNoticeRepository.pieces(notice)),
                Stream.of(notice.lot()).filter(lot -> !lot.isEmpty()));
    }

    /** Those of the brands for which it works have no items here. */
    ItemSet ofRecalls(OrganisationId brand, Predicate<CertifiedRecall> wanted) {
        ItemSet items = databases.inTransaction(brand, () -> ownItems(recallQueries.coverages(wanted)));
        return affected(
                brand,
                items,
                databases.inTransaction(brand, readModelQueries::recallsInForce).stream()
                        .filter(wanted)
                        .map(CertifiedRecall::target)
                        .filter(one -> one.scope().equals("lot"))
                        .map(CertifiedRecall.Target::target));
    }

    /** The items of the recalls that were lifted in the block with this time. */
    ItemSet ofLift(OrganisationId brand, long blockTime) {
        return affected(
                brand,
                databases.inTransaction(brand, () -> ownItems(recallQueries.liftedCoverages(blockTime))),
                Stream.of());
    }

    private ItemSet ownItems(List<RecallCoverage> recalls) {
        return recalls.stream()
                .flatMap(recall -> recall.items().entrySet().stream())
                .filter(batch -> readModelQueries.batch(batch.getKey()).isPresent())
                .map(batch -> ItemSet.of(batch.getKey(), batch.getValue()))
                .reduce(ItemSet.NONE, ItemSet::or);
    }

    ItemSet ofHolds(OrganisationId brand, Function<PartHoldRepository, List<PartHold.Target>> which) {
        List<PartHold.Target> targets = databases.inTransaction(brand, () -> which.apply(partHoldRepository));
        // a hold can name any numbers
        ItemSet items = databases.inTransaction(
                brand,
                () -> ItemSet.of(targets.stream()
                        .filter(one -> one.scope().equals(PartHold.ITEMS))
                        .flatMap(one -> readModelQueries
                                .batch(new BatchRef(one.target()))
                                .flatMap(batch ->
                                        new IndexSpan(0, batch.count() - 1).and(new IndexSpan(one.first(), one.last())))
                                .map(span -> ItemNumberRange.of(new BatchRef(one.target()), span))
                                .stream())
                        .toList()));
        return affected(
                brand,
                items,
                targets.stream().filter(one -> one.scope().equals(PartHold.LOT)).map(PartHold.Target::target));
    }

    /** A lot counts with the items that it has now, and with its pieces without codes. */
    private ItemSet affected(OrganisationId brand, ItemSet items, Stream<String> lots) {
        Stream<TraceOrigin> ofLots = lots.distinct()
                .flatMap(lot -> databases
                        .inTransaction(
                                brand,
                                () -> partQueries
                                        .lot(lot)
                                        .map(own -> new TraceOrigin(
                                                "",
                                                lot,
                                                readModelQueries.madeIn(lot).stream()
                                                        .map(row -> ItemNumberRange.of(
                                                                row.ref(),
                                                                row.run().span()))
                                                        .toList())))
                        .stream());
        ItemSet found =
                ofLots.map(origin -> whereUsedFinder.affected(brand, origin)).reduce(ItemSet.NONE, ItemSet::or);
        return found.or(whereUsedFinder.affected(brand, TraceOrigin.of(items.without(found))));
    }
}
