package com.jitrace.app.goods.delivery;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.ReadModel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/**
 * Copies reports about a delivery to the other side. A sender's database accepts only reports about goods that it shipped according to its own read
 * model. Reports that could not be copied stay marked and are tried again at the next call.
 */
@ApplicationScoped
class TellingPartners {
    private final Databases databases;
    private final Organisations organisations;
    private final ReadModel model;
    private final Clock clock;

    @Inject
    TellingPartners(Databases databases, Organisations organisations, ReadModel model, Clock clock) {
        this.databases = databases;
        this.organisations = organisations;
        this.model = model;
        this.clock = clock;
    }

    void tell(OrganisationId self) {
        List<DeliveryReport> untold = databases.of(self, session -> new DeliveryReports(session).untold());
        for (DeliveryReport report : untold) {
            Optional<Party> partner = organisations.partyById(report.partner());
            // a party without an organisation on this platform can read only the chain
            if (partner.isEmpty() || databases.of(partner.get().organisation(), session -> take(session, report))) {
                databases.of(self, session -> {
                    new DeliveryReports(session).find(report.id()).ifPresent(row -> row.told(report.changedAt()));
                    return true;
                });
            }
        }
    }

    /** Stores the report in the other side's database; call it in a transaction there. */
    private boolean take(Session session, DeliveryReport report) {
        Optional<DeliveryReport> known = new DeliveryReports(session).find(report.id());
        if (known.isPresent()) {
            known.get().learn(report);
            return true;
        }
        DeliveryReport.Subject said = report.subject();
        boolean sent = !report.isByUs()
                && !model.handled(session, said.pieces().ref(), said.pieces().span(), Set.of(said.sender()))
                        .isEmpty();
        if (sent) {
            session.persist(report.forSender(clock.millis()));
        }
        return sent;
    }
}
