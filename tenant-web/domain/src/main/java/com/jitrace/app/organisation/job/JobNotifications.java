package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the person who started a job of its end. */
@ApplicationScoped
class JobNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("job-notifications", notifying)
                .on(JobEnded.TYPE, JobEnded.class, JobNotifications::message);
    }

    private static Notifier.Message message(JobEnded ended) {
        return Addressees.person(ended.startedBy())
                .get(
                        ended.failed() ? "job.failed" : "job.done",
                        ended.kind() + " " + ended.subject(),
                        "/console/jobs.xhtml");
    }
}
