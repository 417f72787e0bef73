package com.jitrace.app.consumer.campaign;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Tells a brand's administrators that a campaign needs more vouchers. */
@ApplicationScoped
class CampaignNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("campaign-notifications", notifying)
                .on(VouchersUsedUp.TYPE, VouchersUsedUp.class, CampaignNotifications::message);
    }

    private static Notifier.Message message(VouchersUsedUp usedUp) {
        return Addressees.roles(Role.BRAND_ADMIN)
                .get("vouchers-used-up", usedUp.title(), "/console/aftersales.xhtml?id=" + usedUp.campaign());
    }
}
