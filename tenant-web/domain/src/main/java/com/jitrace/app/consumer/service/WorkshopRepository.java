package com.jitrace.app.consumer.service;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The partners that a brand has appointed as workshops. */
@Dependent
class WorkshopRepository implements RestoredLinkOwner {
    private final Session session;

    @Inject
    WorkshopRepository(Session session) {
        this.session = session;
    }

    /** Every partner, by name. */
    List<WorkshopAppointmentService.WorkshopChoice> choices(long now) {
        return Sql.of("""
                SELECT p.party_id, p.name, w.party_id IS NOT NULL AS appointed, ? AS authorised
                FROM partner p LEFT JOIN workshop w ON w.party_id = p.party_id ORDER BY p.name""", LicenceAndAuthorisationQueries.isAuthorised(Sql.of("p.party_id"), now))
                .list(
                        session,
                        row -> new WorkshopAppointmentService.WorkshopChoice(
                                new PartyId(row.getString("party_id")),
                                row.getString("name"),
                                row.getBoolean("appointed"),
                                row.getBoolean("authorised")));
    }

    /** Whether the party is appointed and has an authorisation for the product. */
    boolean isWorkshopFor(PartyId party, ProductId productId, long now) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM workshop w WHERE w.party_id = ? AND ?)",
                                party,
                                LicenceAndAuthorisationQueries.isAuthorisedFor(Sql.of("w.party_id"), productId, now))
                        .number(session)
                == 1;
    }

    void appoint(PartyId party) {
        Sql.of("REPLACE INTO workshop (party_id) VALUES (?)", party).execute(session);
    }

    void dismiss(PartyId party) {
        Sql.of("DELETE FROM workshop WHERE party_id = ?", party).execute(session);
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM workshop").execute(session);
    }
}
