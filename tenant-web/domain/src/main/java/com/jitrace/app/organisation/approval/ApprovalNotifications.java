package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Mails a new request to those who can decide it, and notifies who asked of the decision. */
@ApplicationScoped
class ApprovalNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("approval-notifications", notificationCreator)
                .on(ApprovalChangedEvent.TYPE, ApprovalChangedEvent.class, ApprovalNotifications::message);
    }

    private static Notifier.Message message(ApprovalChangedEvent change) {
        boolean asked = change.state() == ApprovalRequest.State.WAITING;
        String decided = change.state() == ApprovalRequest.State.APPROVED ? "approval.approved" : "approval.declined";
        NotificationRecipients to = asked
                ? new NotificationRecipients.ColleaguesOf(change.askedBy(), change.deciders())
                : NotificationRecipients.person(change.askedBy());
        return to.get(
                asked ? "approval.asked" : decided, change.kind() + " " + change.subject(), "/console/tasks.xhtml");
    }
}
