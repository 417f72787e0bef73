package com.jitrace.app.consumer.campaign;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Tells a brand's administrators that a campaign needs more vouchers. */
@ApplicationScoped
class CampaignNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("campaign-notifications", notificationCreator)
                .on(VouchersUsedUpEvent.TYPE, VouchersUsedUpEvent.class, CampaignNotifications::message);
    }

    private static Notifier.Message message(VouchersUsedUpEvent usedUp) {
        return NotificationRecipients.roles(Role.BRAND_ADMIN)
                .get("vouchers-used-up", usedUp.title(), "/console/aftersales.xhtml?id=" + usedUp.campaign());
    }
}
