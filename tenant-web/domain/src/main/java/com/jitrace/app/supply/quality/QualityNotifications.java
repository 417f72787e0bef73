package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.Map;
import java.util.Optional;

/** Notifies the other side of quality notices, claims and their answers. */
@ApplicationScoped
class QualityNotifications {
    private static final Map<NoticeChanged.Change, String> TOLD_CHANGES =
            Map.of(NoticeChanged.Change.ENDED, "quality.ended", NoticeChanged.Change.REWORDED, "quality.reworded");

    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("quality-notifications", notificationCreator)
                .on(
                        NoticeReceived.TYPE,
                        NoticeReceived.class,
                        received -> NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER)
                                .get(
                                        "quality.told",
                                        received.supplierName() + " · " + received.about(),
                                        page(received.notice()))
                                .criticalIf(received.severity() == FaultSeverity.CRITICAL))
                .on(
                        NoticeChanged.TYPE,
                        NoticeChanged.class,
                        (brand, changed) -> Optional.ofNullable(TOLD_CHANGES.get(changed.change()))
                                .map(kind -> NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER)
                                        .get(kind, changed.about(), page(changed.notice()))))
                .on(
                        ClaimSent.TYPE,
                        ClaimSent.class,
                        sent -> new NotificationRecipients.AtSupplier(sent.supplier())
                                .get("quality.claimed", sent.due(), "/console/claim.xhtml?id=" + sent.claim()))
                .on(
                        ClaimAnswered.TYPE,
                        ClaimAnswered.class,
                        answer -> NotificationRecipients.person(answer.sentBy())
                                .get("quality.answered", answer.supplierName(), page(answer.notice())));
    }

    private static String page(String notice) {
        return "/console/qualitynotice.xhtml?id=" + notice;
    }
}
