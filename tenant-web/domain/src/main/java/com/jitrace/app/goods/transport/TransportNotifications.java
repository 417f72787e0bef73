package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;

/** Notifies the receiver when the way of its goods stops being plausible. */
@ApplicationScoped
class TransportNotifications {

    private final TransportRepository transportRepository;

    @Inject
    TransportNotifications(TransportRepository transportRepository) {
        this.transportRepository = transportRepository;
    }

    @Produces
    DomainEventListener notifier(
            NotificationCreator notificationCreator, Databases databases, OrganisationDirectory organisationDirectory) {
        return new Notifier("transport-notifications", notificationCreator)
                .on(
                        TransportPlausibilityChangedEvent.TYPE,
                        TransportPlausibilityChangedEvent.class,
                        (brand, judged) -> databases
                                .readOnly(brand, () -> transportRepository.find(judged.transport()))
                                .flatMap(transport -> new NotificationRecipients.InOrganisations(
                                                organisationDirectory
                                                        .partyById(transport.receiver())
                                                        .map(Party::organisation)
                                                        .stream()
                                                        .toList(),
                                                DespatchQueries.TRADERS)
                                        .get("transport.implausible", transport.title(), Transport.page(transport.id()))
                                        .onlyIf(judged.first())));
    }
}
