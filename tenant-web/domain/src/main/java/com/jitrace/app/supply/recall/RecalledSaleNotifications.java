package com.jitrace.app.supply.recall;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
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
    private final OrganisationDirectory organisationDirectory;
    private final Projector projector;
    private final RecalledSaleFinder queries;

    @Inject
    RecalledSaleNotifications(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Projector projector,
            RecalledSaleFinder queries) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.projector = projector;
        this.queries = queries;
    }

    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("recalled-sales", notificationCreator)
                .on("entry.recall", EntryCertifiedEvent.class, this::message);
    }

    private Optional<Notifier.Message> message(OrganisationId brand, EntryCertifiedEvent entry) {
        if (organisationDirectory
                .ownParty(brand)
                .filter(own -> own.id().value().equals(entry.author()))
                .isEmpty()) {
            return Optional.empty();
        }
        // a read model that is being rebuilt would not have the recall
        projector.follow(brand);
        List<OrganisationId> sellers = databases.readOnly(brand, () -> queries.sellers(entry.blockTime())).stream()
                .flatMap(party -> organisationDirectory.partyById(party).stream())
                .map(Party::organisation)
                .filter(seller -> !seller.equals(brand))
                .toList();
        return new NotificationRecipients.InOrganisations(sellers, Set.of(Role.DISTRIBUTOR))
                .get(
                        "recall.sold",
                        organisationDirectory
                                .find(brand)
                                .map(Organisation::name)
                                .orElse(""),
                        "/console/questions.xhtml")
                .onlyIf(!sellers.isEmpty());
    }
}
