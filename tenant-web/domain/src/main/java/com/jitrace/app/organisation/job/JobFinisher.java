package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.function.Consumer;

/** Does what follows the end of a job, in the transaction that stores the end: publishes it, and cleans up after a job without a result. */
@ApplicationScoped
class JobFinisher {
    private final JobHandlerRegistry jobHandlerRegistry;
    private final JobFolder folder;
    private final EventPublisher eventPublisher;

    @Inject
    JobFinisher(JobHandlerRegistry jobHandlerRegistry, JobFolder folder, EventPublisher eventPublisher) {
        this.jobHandlerRegistry = jobHandlerRegistry;
        this.folder = folder;
        this.eventPublisher = eventPublisher;
    }

    void end(OrganisationId organisation, Job job, Consumer<Job> as) {
        as.accept(job);
        if (job.state() == Job.State.FAILED) {
            publishEnd(job);
        }
        dropFile(organisation, job);
        dropInput(organisation, job);
        jobHandlerRegistry.of(job.kind()).givenUp(job.parameters());
    }

    void dropInput(OrganisationId organisation, Job job) {
        folder.deleteInput(organisation, job);
    }

    void publishEnd(Job job) {
        if (job.state() == Job.State.DONE
                && job.parameters().get(JobRequest.ONLY_FAILURE_NOTIFIES).isPresent()) {
            return;
        }
        eventPublisher.publish(new JobEndedEvent(
                job.id(), job.kind(), job.subject(), job.state() == Job.State.FAILED, job.createdBy()));
    }

    void dropFile(OrganisationId organisation, Job job) {
        String name = job.resultFile();
        if (name != null) {
            folder.delete(organisation, name);
            job.emptied();
        }
    }
}
