package com.jitrace.app.goods.printing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.Locale;
import java.util.Set;

/** Tells each side of a print order what the other has done. */
@ApplicationScoped
class PrintNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator, OrganisationDirectory organisationDirectory) {
        return new Notifier("print-notifications", notificationCreator)
                .on(
                        PrintOrderChangedEvent.TYPE,
                        PrintOrderChangedEvent.class,
                        change -> otherSide(change, organisationDirectory)
                                .get(
                                        "print." + change.state().name().toLowerCase(Locale.ROOT),
                                        change.batch(),
                                        "/console/printing.xhtml?id=" + change.order()))
                .on(
                        PrintedLotAssignedEvent.TYPE,
                        PrintedLotAssignedEvent.class,
                        assigned -> NotificationRecipients.roles(Role.BRAND_ADMIN)
                                .get(
                                        assigned.recalled() ? "print.recalled-lot-assigned" : "print.lot-assigned",
                                        assigned.lot(),
                                        "/console/printing.xhtml?id=" + assigned.order())
                                .criticalIf(assigned.recalled()));
    }

    private static NotificationRecipients otherSide(
            PrintOrderChangedEvent change, OrganisationDirectory organisationDirectory) {
        if (change.state() == PrintOrder.PrintState.DOWNLOADED || change.state() == PrintOrder.PrintState.REPORTED) {
            return NotificationRecipients.roles(Role.BRAND_ADMIN);
        }
        return new NotificationRecipients.InOrganisations(
                organisationDirectory.partyById(new PartyId(change.printer())).stream()
                        .map(Party::organisation)
                        .filter(printer -> !organisationDirectory.hasEnded(printer))
                        .toList(),
                Set.of(Role.DISTRIBUTOR, Role.SUPPLIER));
    }
}
