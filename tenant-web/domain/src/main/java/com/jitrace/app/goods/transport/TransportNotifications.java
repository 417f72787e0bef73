package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisations;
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
    Subscriber notifier(Notifying notifying, Databases databases, Organisations organisations) {
        return new Notifier("transport-notifications", notifying)
                .on(
                        TransportJudged.TYPE,
                        TransportJudged.class,
                        (brand, judged) -> databases
                                .readOnly(brand, () -> transportRepository.find(judged.transport()))
                                .flatMap(transport -> new Addressees.InOrganisations(
                                                organisations
                                                        .partyById(transport.receiver())
                                                        .map(Party::organisation)
                                                        .stream()
                                                        .toList(),
                                                DespatchQueries.TRADERS)
                                        .get("transport.implausible", transport.title(), Transport.page(transport.id()))
                                        .onlyIf(judged.first())));
    }
}
