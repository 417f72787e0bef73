package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationActivity;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the chores of the organisations that are due and sweeps the control database, until it is interrupted. */
@ApplicationScoped
public class UpkeepLoop implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(UpkeepLoop.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);

    private final OrganisationActivity activity;
    private final Databases databases;
    private final List<Chore> chores;
    private final SweepingControlDatabase sweeping;
    private final Clock clock;

    @Inject
    UpkeepLoop(
            OrganisationActivity activity,
            Databases databases,
            @Any Instance<Chore> chores,
            SweepingControlDatabase sweeping,
            Clock clock) {
        this.activity = activity;
        this.databases = databases;
        this.chores = chores.stream().toList();
        this.sweeping = sweeping;
        this.clock = clock;
    }

    @Override
    public void start(Threads threads) {
        activity.resumeAfterStart();
        threads.start("upkeep", this::run);
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (!tryRound()) {
                    Thread.sleep(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean tryRound() {
        try {
            sweeping.sweepIfDue();
            return !round().isEmpty();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not list the organisations that are due for maintenance; will retry", e);
            return false;
        }
    }

    /** Looks at some of the organisations that are due, and returns them. */
    public List<OrganisationId> round() {
        List<OrganisationActivity.Mark> due = activity.due();
        for (OrganisationActivity.Mark mark : due) {
            if (Thread.currentThread().isInterrupted()) {
                break;
            }
            long now = clock.millis();
            activity.looked(mark, now, databases.withoutCountingAsUse(() -> tryToLook(mark, now)));
        }
        return due.stream().map(OrganisationActivity.Mark::organisation).toList();
    }

    private long tryToLook(OrganisationActivity.Mark mark, long now) {
        try {
            return look(mark.organisation(), new Chore.Look(now, mark.isInUse(now)));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "maintenance of organisation " + mark.organisation() + " failed; will retry", e);
            return clock.millis() + PAUSE_AFTER_FAILURE.toMillis();
        }
    }

    /** Returns when its next work is due. After a chore that is soon, because it may have made work for another one. */
    private long look(OrganisationId organisation, Chore.Look look) {
        List<Chore.Schedule> schedules =
                chores.stream().map(chore -> chore.schedule(organisation)).toList();
        List<Long> times = databases.of(
                organisation,
                session -> schedules.stream()
                        .map(schedule -> schedule.dueAt(session, look))
                        .toList());
        for (int i = 0; i < chores.size(); i++) {
            if (times.get(i) <= look.now()) {
                tryToRun(chores.get(i), organisation);
            }
        }
        long next = times.stream().reduce(Chore.NEVER, Math::min);
        return next > look.now() ? next : clock.millis() + OrganisationActivity.LOOK_EACH.toMillis();
    }

    private static void tryToRun(Chore chore, OrganisationId organisation) {
        try {
            chore.run(organisation);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a maintenance task of organisation " + organisation + " failed; will retry", e);
        }
    }
}
