package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies the person who took a decision that the chain refused it. */
@ApplicationScoped
class RefusalNotifications implements Subscriber {
    private final Notifying notifying;

    @Inject
    RefusalNotifications(Notifying notifying) {
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "refusal-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(SubmissionRefused.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        SubmissionRefused refused = event.as(SubmissionRefused.class);
        if (!refused.decidedBy().isEmpty()) {
            notifying.accounts(
                    organisation,
                    List.of(refused.decidedBy()),
                    event,
                    new NewNotification(
                            refused.reason().equals(HeldDecisions.DECLINED) ? "ownkey.declined" : "refused",
                            refused.subject(),
                            "/console/home.xhtml"));
        }
        return Result.DONE;
    }
}
