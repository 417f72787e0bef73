package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.custody.NotingAttempts;
import com.jitrace.app.goods.despatch.CountingDespatches;
import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Finds the pieces that are on their way to an organisation. */
@ApplicationScoped
class IncomingPieces {
    private final Databases databases;
    private final Organisations organisations;
    private final ReadModelQueries readModelQueries;
    private final NotingAttempts attempts;
    private final CountingDespatches counting;
    private final UnitRepository unitRepository;

    @Inject
    IncomingPieces(
            Databases databases,
            Organisations organisations,
            ReadModelQueries readModelQueries,
            NotingAttempts attempts,
            CountingDespatches counting,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisations = organisations;
        this.readModelQueries = readModelQueries;
        this.attempts = attempts;
        this.counting = counting;
        this.unitRepository = unitRepository;
    }

    Optional<Despatch> despatch(String named) {
        return named.isBlank() ? Optional.empty() : counting.incoming(named);
    }

    /** A typed range counts only within the despatch: anyone can type one, and would learn the lots of goods that it never had. */
    void count(Despatch despatch, List<DeliveryComparison.Scan> scans, Pieces missing) {
        Pieces shipped = Pieces.of(despatch.shipped());
        Pieces came = Pieces.NONE;
        int unidentified = 0;
        for (DeliveryComparison.Scan scan : scans) {
            Pieces shown = ReadingScans.isRange(scan.typed()) ? scan.pieces().and(shipped) : scan.pieces();
            unidentified += scan.pieces().isEmpty() ? 1 : scan.pieces().count() - shown.count();
            came = came.or(shown);
        }
        counting.add(despatch.id(), came, missing, unidentified);
    }

    /** Lets the brands hear of scanned goods that were not on their way here. */
    void noteUnexpected(OrganisationId self, DeliveryComparison comparison, Optional<PlaceInput> where) {
        List<String> unknown = comparison.differences().stream()
                .filter(difference -> difference.kind() == DeliveryComparison.Kind.UNKNOWN)
                .map(DeliveryComparison.Difference::subject)
                .toList();
        attempts.note(self, Act.RECEIVE, where.map(PlaceInput::region).orElse(""), comparison.surplus(), unknown);
    }

    List<Arrival.Coming> of(OrganisationId self) {
        List<String> own = organisations.partyIds(self);
        return databases.inTransaction(
                self,
                () -> readModelQueries.held(own, ReadModelQueries.Side.INCOMING, 0, Integer.MAX_VALUE).stream()
                        .map(row -> coming(row))
                        .toList());
    }

    private Arrival.Coming coming(ItemRun row) {
        List<PackedUnit> around = unitRepository.around(row.run().state().unit());
        return new Arrival.Coming(
                new Pieces.Stretch(row.ref(), row.run().span()),
                around.isEmpty() ? "" : around.get(around.size() - 1).id());
    }
}
