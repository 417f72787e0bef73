package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextTurn;
import com.jitrace.app.organisation.background.Turn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs one job in each turn. */
@ApplicationScoped
class JobWork implements BackgroundWork, Chore {

    private final WorkRunner workRunner;
    private final JobLedger ledger;
    private final JobRunner runner;
    private final JobRepository jobRepository;

    /** The organisations in which this process has taken back the jobs that ran on this node before its start. */
    private final Map<OrganisationId, Boolean> resumed = new ConcurrentHashMap<>();

    @Inject
    JobWork(WorkRunner workRunner, JobLedger ledger, JobRunner runner, JobRepository jobRepository) {
        this.workRunner = workRunner;
        this.ledger = ledger;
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
        if (ledger.resume(organisation, false)) {
            workRunner.wake(kind(), organisation);
        }
        ledger.sweep(organisation);
    }

    @Override
    public WorkKind kind() {
        return WorkKind.JOBS;
    }

    @Override
    public NextTurn takeTurn(Turn turn) {
        OrganisationId organisation = turn.organisation();
        resumeOnce(organisation);
        ledger.take(organisation).ifPresent(job -> {
            // the organisation may have more jobs, for which another thread may be free
            workRunner.wake(kind(), organisation);
            runner.run(organisation, job, workRunner::isStopping);
        });
        return NextTurn.WHEN_WOKEN;
    }

    /** It must come before the first job that this process takes, whose lease would otherwise count as left by the restart. */
    private void resumeOnce(OrganisationId organisation) {
        resumed.computeIfAbsent(organisation, first -> ledger.resume(organisation, true));
    }
}
