package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.custody.UnheldGoodsAttemptPublisher;
import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.despatch.DespatchCountService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Finds the pieces that are on their way to an organisation. */
@ApplicationScoped
class IncomingPieceFinder {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final UnheldGoodsAttemptPublisher unheldGoodsAttemptPublisher;
    private final DespatchCountService despatchCountService;
    private final UnitRepository unitRepository;

    @Inject
    IncomingPieceFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            UnheldGoodsAttemptPublisher unheldGoodsAttemptPublisher,
            DespatchCountService despatchCountService,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.unheldGoodsAttemptPublisher = unheldGoodsAttemptPublisher;
        this.despatchCountService = despatchCountService;
        this.unitRepository = unitRepository;
    }

    Optional<Despatch> despatch(String named) {
        return named.isBlank() ? Optional.empty() : despatchCountService.incoming(named);
    }

    /** A typed range counts only within the despatch: anyone can type one, and would learn the lots of goods that it never had. */
    void count(Despatch despatch, List<DeliveryComparison.Scan> scans, ItemSet missing) {
        ItemSet shipped = ItemSet.of(despatch.shipped());
        ItemSet came = ItemSet.NONE;
        int unidentified = 0;
        for (DeliveryComparison.Scan scan : scans) {
            ItemSet shown =
                    DeliveryScanResolver.isRange(scan.typed()) ? scan.pieces().and(shipped) : scan.pieces();
            unidentified += scan.pieces().isEmpty() ? 1 : scan.pieces().count() - shown.count();
            came = came.or(shown);
        }
        despatchCountService.add(despatch.id(), came, missing, unidentified);
    }

    /** Lets the brands hear of scanned goods that were not on their way here. */
    void noteUnexpected(OrganisationId self, DeliveryComparison comparison, Optional<PlaceInput> where) {
        List<String> unknown = comparison.differences().stream()
                .filter(difference -> difference.kind() == DeliveryComparison.Kind.UNKNOWN)
                .map(DeliveryComparison.Difference::subject)
                .toList();
        unheldGoodsAttemptPublisher.note(
                self, AuthorisableAct.RECEIVE, where.map(PlaceInput::region).orElse(""), comparison.surplus(), unknown);
    }

    List<DeliveryReceiptPlan.Coming> of(OrganisationId self) {
        List<PartyId> own = organisationDirectory.partyIds(self);
        return databases.inTransaction(
                self,
                () -> readModelQueries.held(own, ReadModelQueries.Side.INCOMING, 0, Integer.MAX_VALUE).stream()
                        .map(row -> coming(row))
                        .toList());
    }

    private DeliveryReceiptPlan.Coming coming(ItemRun row) {
        List<PackedUnit> around = unitRepository.around(row.run().state().unit());
        return new DeliveryReceiptPlan.Coming(
                ItemNumberRange.of(row.ref(), row.run().span()),
                around.isEmpty() ? "" : around.get(around.size() - 1).id());
    }
}
