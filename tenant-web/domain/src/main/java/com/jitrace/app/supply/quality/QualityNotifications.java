package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.NotifyingSuppliers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies the other side of quality notices, claims and their answers. */
@ApplicationScoped
class QualityNotifications implements Subscriber {
    private final Notifying notifying;
    private final NotifyingSuppliers suppliers;

    @Inject
    QualityNotifications(Notifying notifying, NotifyingSuppliers suppliers) {
        this.notifying = notifying;
        this.suppliers = suppliers;
    }

    @Override
    public String name() {
        return "quality-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(NoticeReceived.TYPE, ClaimSent.TYPE, ClaimAnswered.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        switch (event.type()) {
            case NoticeReceived.TYPE -> {
                NoticeReceived received = event.as(NoticeReceived.class);
                notifying.roles(
                        organisation,
                        Set.of(Role.BRAND_ADMIN, Role.BRAND_USER),
                        event,
                        new NewNotification(
                                "quality.told",
                                received.supplierName() + " · " + received.about(),
                                page(received.notice())));
            }
            case ClaimSent.TYPE -> {
                ClaimSent sent = event.as(ClaimSent.class);
                suppliers.notifySupplier(
                        organisation,
                        sent.supplier(),
                        event,
                        new NewNotification("quality.claimed", sent.due(), "/console/claim.xhtml?id=" + sent.claim()));
            }
            default -> {
                ClaimAnswered answer = event.as(ClaimAnswered.class);
                notifying.accounts(
                        organisation,
                        List.of(answer.sentBy()),
                        event,
                        new NewNotification("quality.answered", answer.supplierName(), page(answer.notice())));
            }
        }
        return Result.DONE;
    }

    private static String page(String notice) {
        return "/console/qualitynotice.xhtml?id=" + notice;
    }
}
