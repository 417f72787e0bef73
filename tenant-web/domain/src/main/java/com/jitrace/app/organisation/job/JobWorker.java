package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs one job in each turn. */
@ApplicationScoped
class JobWorker implements BackgroundWork, ScheduledTask {

    private final WorkRunner workRunner;
    private final JobStateRecorder jobStateRecorder;
    private final JobRunner runner;
    private final JobRepository jobRepository;

    /** The organisations in which this process has taken back the jobs that ran on this node before its start. */
    private final Map<OrganisationId, Boolean> resumed = new ConcurrentHashMap<>();

    @Inject
    JobWorker(WorkRunner workRunner, JobStateRecorder jobStateRecorder, JobRunner runner, JobRepository jobRepository) {
        this.workRunner = workRunner;
        this.jobStateRecorder = jobStateRecorder;
        this.runner = runner;
        this.jobRepository = jobRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> jobRepository.nextDueAt();
    }

    /** Finds the jobs that a restart or another node left, and deletes expired results. */
    @Override
    public void run(OrganisationId organisation) {
        resumeOnce(organisation);
        if (jobStateRecorder.resume(organisation, false)) {
            wakeBothLanes(organisation);
        }
        jobStateRecorder.sweep(organisation);
    }

    @Override
    public WorkKind kind() {
        return WorkKind.JOBS;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        return runNext(turn.organisation(), jobStateRecorder::take);
    }

    NextWorkTurn runNext(OrganisationId organisation, Function<OrganisationId, Optional<Job>> take) {
        resumeOnce(organisation);
        take.apply(organisation).ifPresent(job -> {
            // the organisation may have more jobs, for which another thread may be free
            wakeBothLanes(organisation);
            runner.run(organisation, job, workRunner::isStopping);
        });
        return NextWorkTurn.WHEN_WOKEN;
    }

    private void wakeBothLanes(OrganisationId organisation) {
        workRunner.wake(WorkKind.JOBS, organisation);
        workRunner.wake(WorkKind.SMALL_JOBS, organisation);
    }

    /** It must come before the first job that this process takes, whose lease would otherwise count as left by the restart. */
    private void resumeOnce(OrganisationId organisation) {
        resumed.computeIfAbsent(organisation, first -> jobStateRecorder.resume(organisation, true));
    }
}
