package com.jitrace.app.organisation.job;

import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Clock;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs one job with its handler, and stores how it ended. */
@ApplicationScoped
class JobRunner {
    private static final Logger LOG = Logger.getLogger(JobRunner.class.getName());

    private final JobStateRecorder jobStateRecorder;
    private final JobFolder folder;
    private final JobHandlerRegistry jobHandlerRegistry;
    private final JobOwnerContext jobOwnerContext;
    private final Clock clock;
    private final JobRepository jobRepository;

    @Inject
    JobRunner(
            JobStateRecorder jobStateRecorder,
            JobFolder folder,
            JobHandlerRegistry jobHandlerRegistry,
            JobOwnerContext jobOwnerContext,
            Clock clock,
            JobRepository jobRepository) {
        this.jobStateRecorder = jobStateRecorder;
        this.folder = folder;
        this.jobHandlerRegistry = jobHandlerRegistry;
        this.jobOwnerContext = jobOwnerContext;
        this.clock = clock;
        this.jobRepository = jobRepository;
    }

    /** @param stopping whether the application stops; a job that fails then is started again after the restart */
    void run(OrganisationId organisation, Job job, BooleanSupplier stopping) {
        if (!jobOwnerContext.runAsOwner(organisation, job, owner -> work(owner, job, stopping))) {
            jobStateRecorder.fail(organisation, job, "job.nobody", job.createdByName());
        }
    }

    private void work(SignedInUser who, Job job, BooleanSupplier stopping) {
        OrganisationId organisation = who.organisation();
        JobRun run = new JobRun(
                jobRepository,
                job,
                who,
                folder,
                clock,
                (done, total) -> jobStateRecorder.progress(organisation, job, done, total));
        try {
            JobResult ending = runHandler(jobHandlerRegistry.of(job.kind()), run);
            if (ending instanceof JobResult.Finished finished) {
                warnUnless(jobStateRecorder.finish(organisation, job, finished), job);
            } else {
                JobResult.NotDone not = (JobResult.NotDone) ending;
                warnUnless(jobStateRecorder.fail(organisation, job, not.code(), not.argument()), job);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (JobStoppedException e) {
            if (!stopping.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
                warnUnless(jobStateRecorder.cancel(organisation, job), job);
            }
        } catch (IOException | RuntimeException e) {
            if (!stopping.getAsBoolean()) {
                broken(organisation, job, e);
            }
        }
    }

    private static JobResult runHandler(JobHandler handler, JobRun run) throws IOException, InterruptedException {
        if (!handler.computes()) {
            return handler.run(run);
        }
        try (ProcessorTurns.Computation computation = ProcessorTurns.OF_NODE.begin()) {
            return handler.run(run);
        }
    }

    private void broken(OrganisationId organisation, Job job, Exception why) {
        String reference = UUID.randomUUID().toString().substring(0, 8);
        LOG.log(Level.SEVERE, "job " + job.id() + " of " + organisation + " failed, reference " + reference, why);
        warnUnless(jobStateRecorder.fail(organisation, job, "job.broken", reference), job);
    }

    private static void warnUnless(boolean written, Job job) {
        if (!written) {
            LOG.log(Level.WARNING, "job {0} was taken over by another node before this one had done it", job.id());
        }
    }
}
