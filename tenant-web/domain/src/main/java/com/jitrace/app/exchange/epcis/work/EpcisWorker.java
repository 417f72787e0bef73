package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Advances each EPCIS task of an organisation once in a turn. */
@ApplicationScoped
class EpcisWorker implements BackgroundWork, ScheduledTask {
    private static final Duration CHAIN_POLL = Duration.ofMillis(50);

    private final Instance<EpcisTask> tasks;
    private final RequestContextController requests;
    private final ChainAvailability chain;
    private final WorkRunner runner;
    private final List<EpcisTaskSchedule> schedules;

    @Inject
    EpcisWorker(
            @Any Instance<EpcisTask> tasks,
            RequestContextController requests,
            ChainAvailability chain,
            WorkRunner runner,
            @Any Instance<EpcisTaskSchedule> schedules) {
        this.tasks = tasks;
        this.requests = requests;
        this.chain = chain;
        this.runner = runner;
        this.schedules = schedules.stream().toList();
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {

        return look ->
                schedules.stream().mapToLong(EpcisTaskSchedule::nextDueAt).min().orElseThrow();
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(kind(), organisation);
    }

    @Override
    public WorkKind kind() {
        return WorkKind.EPCIS;
    }

    /** After a failure and during a standstill, the scheduled task brings the organisation back. */
    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        boolean opened = requests.activate();
        try {
            List<EpcisTask.Progress> progress =
                    tasks.stream().map(task -> advance(task, turn)).toList();
            if (progress.contains(EpcisTask.Progress.ADVANCED)) {
                return NextWorkTurn.AT_ONCE;
            }
            return progress.contains(EpcisTask.Progress.WAITS_FOR_CHAIN)
                            && chain.standstill().isEmpty()
                    ? NextWorkTurn.after(CHAIN_POLL)
                    : NextWorkTurn.WHEN_WOKEN;
        } finally {
            if (opened) {
                requests.deactivate();
            }
        }
    }

    private static EpcisTask.Progress advance(EpcisTask task, WorkTurn turn) {
        try {
            return task.advance(turn.organisation());
        } catch (RuntimeException e) {
            turn.failed("EPCIS work", e);
            return EpcisTask.Progress.IDLE;
        }
    }
}
