package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.function.Consumer;

/** Does what follows the end of a job, in the transaction that stores the end: publishes it, and cleans up after a job without a result. */
@ApplicationScoped
class JobEndings {
    private final JobHandlers handlers;
    private final JobFolder folder;
    private final Events events;

    @Inject
    JobEndings(JobHandlers handlers, JobFolder folder, Events events) {
        this.handlers = handlers;
        this.folder = folder;
        this.events = events;
    }

    void end(OrganisationId organisation, Job job, Consumer<Job> as) {
        as.accept(job);
        if (job.state() == Job.State.FAILED) {
            publishEnd(job);
        }
        dropFile(organisation, job);
        handlers.of(job.kind()).givenUp(job.parameters());
    }

    void publishEnd(Job job) {
        events.publish(
                new JobEnded(job.id(), job.kind(), job.subject(), job.state() == Job.State.FAILED, job.createdBy()));
    }

    void dropFile(OrganisationId organisation, Job job) {
        String name = job.resultFile();
        if (name != null) {
            folder.delete(organisation, name);
            job.emptied();
        }
    }
}
