package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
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
    private static final Map<QualityNoticeChangedEvent.Change, String> TOLD_CHANGES = Map.of(
            QualityNoticeChangedEvent.Change.ENDED,
            "quality.ended",
            QualityNoticeChangedEvent.Change.REWORDED,
            "quality.reworded");

    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("quality-notifications", notificationCreator)
                .on(
                        QualityNoticeReceivedEvent.TYPE,
                        QualityNoticeReceivedEvent.class,
                        received -> NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER)
                                .get(
                                        "quality.told",
                                        received.supplierName() + " · " + received.about(),
                                        page(received.notice()))
                                .criticalIf(received.severity() == FaultSeverity.CRITICAL))
                .on(
                        QualityNoticeChangedEvent.TYPE,
                        QualityNoticeChangedEvent.class,
                        (brand, changed) -> Optional.ofNullable(TOLD_CHANGES.get(changed.change()))
                                .map(kind -> NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER)
                                        .get(kind, changed.about(), page(changed.notice()))))
                .on(
                        QualityClaimSentEvent.TYPE,
                        QualityClaimSentEvent.class,
                        sent -> new NotificationRecipients.AtSupplier(new PartyId(sent.supplier()))
                                .get("quality.claimed", sent.due(), "/console/claim.xhtml?id=" + sent.claim()))
                .on(
                        ComplaintAssignedEvent.TYPE,
                        ComplaintAssignedEvent.class,
                        assigned -> NotificationRecipients.person(assigned.owner())
                                .get("quality.assigned", assigned.about(), page(assigned.notice())))
                .on(
                        ClaimAnsweredEvent.TYPE,
                        ClaimAnsweredEvent.class,
                        answer -> NotificationRecipients.person(answer.sentBy())
                                .get("quality.answered", answer.supplierName(), page(answer.notice())));
    }

    private static String page(String notice) {
        return "/console/qualitynotice.xhtml?id=" + notice;
    }
}
