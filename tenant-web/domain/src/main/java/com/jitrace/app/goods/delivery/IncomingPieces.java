package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.custody.NotingAttempts;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.Units;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the pieces that are on their way to an organisation. */
@ApplicationScoped
class IncomingPieces {
    private final Databases databases;
    private final Organisations organisations;
    private final ReadModel model;
    private final NotingAttempts attempts;

    @Inject
    IncomingPieces(Databases databases, Organisations organisations, ReadModel model, NotingAttempts attempts) {
        this.databases = databases;
        this.organisations = organisations;
        this.model = model;
        this.attempts = attempts;
    }

    /** Lets the brands hear of scanned goods that were not on their way here. */
    void noteUnexpected(OrganisationId self, DeliveryComparison comparison, Optional<PlaceInput> where) {
        List<String> unknown = comparison.differences().stream()
                .filter(difference -> difference.kind() == DeliveryComparison.Kind.UNKNOWN)
                .map(DeliveryComparison.Difference::subject)
                .toList();
        attempts.note(self, "receive", where.map(PlaceInput::region).orElse(""), comparison.surplus(), unknown);
    }

    List<Arrival.Coming> of(OrganisationId self) {
        List<String> own = organisations.parties(self).stream().map(Party::id).toList();
        return databases.of(
                self,
                session -> model.held(session, own, ReadModel.Side.INCOMING, 0, Integer.MAX_VALUE).stream()
                        .map(row -> coming(session, row))
                        .toList());
    }

    private static Arrival.Coming coming(Session session, ItemRun row) {
        List<PackedUnit> around = new Units(session).around(row.run().state().unit());
        return new Arrival.Coming(
                new Pieces.Stretch(row.ref(), row.run().span()),
                around.isEmpty() ? "" : around.get(around.size() - 1).id());
    }
}
