package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.Locale;
import java.util.Set;

/** Tells each side of a print order what the other has done. */
@ApplicationScoped
class PrintNotifications {
    @Produces
    Subscriber notifier(Notifying notifying, Organisations organisations) {
        return new Notifier("print-notifications", notifying)
                .on(
                        PrintOrderChanged.TYPE,
                        PrintOrderChanged.class,
                        change -> otherSide(change, organisations)
                                .get(
                                        "print." + change.state().name().toLowerCase(Locale.ROOT),
                                        change.batch(),
                                        "/console/printing.xhtml?id=" + change.order()));
    }

    private static Addressees otherSide(PrintOrderChanged change, Organisations organisations) {
        if (change.state() == PrintOrder.PrintState.DOWNLOADED || change.state() == PrintOrder.PrintState.REPORTED) {
            return Addressees.roles(Role.BRAND_ADMIN);
        }
        return new Addressees.InOrganisations(
                organisations.partyById(change.printer()).stream()
                        .map(Party::organisation)
                        .filter(printer -> !organisations.hasEnded(printer))
                        .toList(),
                Set.of(Role.DISTRIBUTOR, Role.SUPPLIER));
    }
}
