package com.jitrace.app.channel.casework;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies the colleague who was given a case. */
@ApplicationScoped
class CaseNotifications implements Subscriber {
    private final Notifying notifying;

    @Inject
    CaseNotifications(Notifying notifying) {
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "case-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(CaseAssigned.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        CaseAssigned assigned = event.as(CaseAssigned.class);
        notifying.accounts(
                organisation,
                List.of(assigned.account()),
                event,
                new NewNotification(
                        "case.assigned",
                        String.valueOf(assigned.alert()),
                        "/console/case.xhtml?id=" + assigned.alert()));
        return Result.DONE;
    }
}
