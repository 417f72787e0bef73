package com.jitrace.app.supply.recall;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.projection.EntryCertified;
import com.jitrace.app.sync.projection.Projector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Notifies the partners that have sold items of a new recall. */
@ApplicationScoped
class RecalledSaleNotifications {
    private final Databases databases;
    private final Organisations organisations;
    private final Projector projector;
    private final RecalledSaleQueries queries;

    @Inject
    RecalledSaleNotifications(
            Databases databases, Organisations organisations, Projector projector, RecalledSaleQueries queries) {
        this.databases = databases;
        this.organisations = organisations;
        this.projector = projector;
        this.queries = queries;
    }

    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("recalled-sales", notifying).on("entry.recall", EntryCertified.class, this::message);
    }

    private Optional<Notifier.Message> message(OrganisationId brand, EntryCertified entry) {
        if (organisations
                .ownParty(brand)
                .filter(own -> own.id().equals(entry.author()))
                .isEmpty()) {
            return Optional.empty();
        }
        // a read model that is being rebuilt would not have the recall
        projector.follow(brand);
        List<OrganisationId> sellers = databases.readOnly(brand, () -> queries.sellers(entry.blockTime())).stream()
                .flatMap(party -> organisations.partyById(party).stream())
                .map(Party::organisation)
                .filter(seller -> !seller.equals(brand))
                .toList();
        return new Addressees.InOrganisations(sellers, Set.of(Role.DISTRIBUTOR))
                .get(
                        "recall.sold",
                        organisations.find(brand).map(Organisation::name).orElse(""),
                        "/console/questions.xhtml")
                .onlyIf(!sellers.isEmpty());
    }
}
