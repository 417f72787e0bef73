package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the person who started a job of its end. */
@ApplicationScoped
class JobNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("job-notifications", notificationCreator)
                .on(JobEndedEvent.TYPE, JobEndedEvent.class, JobNotifications::message);
    }

    private static Notifier.Message message(JobEndedEvent ended) {
        return NotificationRecipients.person(ended.startedBy())
                .get(
                        ended.failed() ? "job.failed" : "job.done",
                        ended.kind() + " " + ended.subject(),
                        "/console/jobs.xhtml");
    }
}
