package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies the person who started a job of its end. */
@ApplicationScoped
class JobNotifications implements Subscriber {
    private final Notifying notifying;

    @Inject
    JobNotifications(Notifying notifying) {
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "job-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(JobEnded.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        JobEnded ended = event.as(JobEnded.class);
        notifying.accounts(
                organisation,
                List.of(ended.startedBy()),
                event,
                new NewNotification(
                        ended.failed() ? "job.failed" : "job.done",
                        ended.kind() + " " + ended.subject(),
                        "/console/jobs.xhtml"));
        return Result.DONE;
    }
}
