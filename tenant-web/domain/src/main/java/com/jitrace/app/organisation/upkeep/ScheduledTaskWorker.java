package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Runs the scheduled tasks that are due in an organisation, and stores when to look again. */
@ApplicationScoped
class ScheduledTaskWorker implements BackgroundWork {
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);

    private final UnfinishedWorkTracker unfinishedWorkTracker;
    private final Databases databases;
    private final List<ScheduledTask> tasks;
    private final DueOrganisationWorker dueOrganisationWorker;
    private final Clock clock;

    @Inject
    ScheduledTaskWorker(
            UnfinishedWorkTracker unfinishedWorkTracker,
            Databases databases,
            @Any Instance<ScheduledTask> tasks,
            DueOrganisationWorker dueOrganisationWorker,
            Clock clock) {
        this.unfinishedWorkTracker = unfinishedWorkTracker;
        this.databases = databases;
        this.tasks = tasks.stream().toList();
        this.dueOrganisationWorker = dueOrganisationWorker;
        this.clock = clock;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.CHORES;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        dueOrganisationWorker.markOf(turn.organisation()).ifPresent(mark -> {
            long now = clock.millis();
            unfinishedWorkTracker.looked(mark, now, databases.withoutCountingAsUse(() -> tryToLook(turn, mark, now)));
            dueOrganisationWorker.looked(mark);
        });
        return NextWorkTurn.WHEN_WOKEN;
    }

    private long tryToLook(WorkTurn turn, UnfinishedWorkTracker.Mark mark, long now) {
        try {
            return look(turn, new ScheduledTask.Look(now, mark.isInUse(now)));
        } catch (RuntimeException e) {
            turn.failed("maintenance", e);
            return clock.millis() + PAUSE_AFTER_FAILURE.toMillis();
        }
    }

    /** Returns when its next work is due. After a task has run, that is soon, because it may have made work for another one. */
    private long look(WorkTurn turn, ScheduledTask.Look look) {
        OrganisationId organisation = turn.organisation();
        List<ScheduledTask.Schedule> schedules =
                tasks.stream().map(task -> task.schedule(organisation)).toList();
        List<Long> times = databases.inTransaction(
                organisation,
                () -> schedules.stream().map(schedule -> schedule.dueAt(look)).toList());
        for (int i = 0; i < tasks.size(); i++) {
            if (times.get(i) <= look.now()) {
                tryToRun(tasks.get(i), turn);
            }
        }
        long next = times.stream().reduce(ScheduledTask.NEVER, Math::min);
        return next > look.now() ? next : clock.millis() + UnfinishedWorkTracker.LOOK_EACH.toMillis();
    }

    private static void tryToRun(ScheduledTask task, WorkTurn turn) {
        try {
            task.run(turn.organisation());
        } catch (RuntimeException e) {
            turn.failed("a maintenance task", e);
        }
    }
}
