package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Mails a new request to those who can decide it, and notifies who asked of the decision. */
@ApplicationScoped
class ApprovalNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("approval-notifications", notifying)
                .on(ApprovalChanged.TYPE, ApprovalChanged.class, ApprovalNotifications::message);
    }

    private static Notifier.Message message(ApprovalChanged change) {
        boolean asked = change.state() == ApprovalRequest.State.WAITING;
        String decided = change.state() == ApprovalRequest.State.APPROVED ? "approval.approved" : "approval.declined";
        Addressees to = asked
                ? new Addressees.ColleaguesOf(change.askedBy(), change.deciders())
                : Addressees.person(change.askedBy());
        return to.get(
                asked ? "approval.asked" : decided, change.kind() + " " + change.subject(), "/console/tasks.xhtml");
    }
}
