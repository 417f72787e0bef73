package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Mails a new request to those who can decide it, and notifies who asked of the decision. */
@ApplicationScoped
class ApprovalNotifications implements Subscriber {
    private final Notifying notifying;

    @Inject
    ApprovalNotifications(Notifying notifying) {
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "approval-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(ApprovalChanged.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        ApprovalChanged change = event.as(ApprovalChanged.class);
        if (change.state() == ApprovalRequest.State.WAITING) {
            notifying.colleaguesByMail(
                    organisation, change.askedBy(), change.deciders(), event, news("approval.asked", change));
        } else {
            String kind = change.state() == ApprovalRequest.State.APPROVED ? "approval.approved" : "approval.declined";
            notifying.accounts(organisation, List.of(change.askedBy()), event, news(kind, change));
        }
        return Result.DONE;
    }

    private static NewNotification news(String kind, ApprovalChanged change) {
        return new NewNotification(kind, change.kind() + " " + change.subject(), "/console/approvals.xhtml");
    }
}
