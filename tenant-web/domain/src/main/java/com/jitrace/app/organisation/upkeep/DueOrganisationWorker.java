package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.DatabaseUpgrader;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Wakes the scheduled tasks of the organisations that are due, and sweeps the control database. */
@ApplicationScoped
public class DueOrganisationWorker implements BackgroundWork {
    /** Those that were woken and have not been looked at yet. */
    private final Map<OrganisationId, UnfinishedWorkTracker.Mark> woken = new ConcurrentHashMap<>();

    private volatile boolean resumed;

    private final UnfinishedWorkTracker unfinishedWorkTracker;
    private final ControlDatabaseSweeper controlDatabaseSweeper;
    private final WorkRunner runner;
    private final DatabaseUpgrader databaseUpgrader;

    @Inject
    DueOrganisationWorker(
            UnfinishedWorkTracker unfinishedWorkTracker,
            ControlDatabaseSweeper controlDatabaseSweeper,
            WorkRunner runner,
            DatabaseUpgrader databaseUpgrader) {
        this.databaseUpgrader = databaseUpgrader;
        this.unfinishedWorkTracker = unfinishedWorkTracker;
        this.controlDatabaseSweeper = controlDatabaseSweeper;
        this.runner = runner;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.SCHEDULE;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        if (databaseUpgrader.stopIfOutdated()) {
            return NextWorkTurn.WHEN_WOKEN;
        }
        if (!resumed) {
            unfinishedWorkTracker.resumeAfterStart();
            resumed = true;
        }
        wakeSome();
        controlDatabaseSweeper.sweepIfDue();
        return NextWorkTurn.WHEN_WOKEN;
    }

    /** Returns those that it woke. It passes over those that still wait, so that one brand's many partners do not hide the others. */
    public List<OrganisationId> wakeSome() {
        List<UnfinishedWorkTracker.Mark> due = unfinishedWorkTracker.due(Set.copyOf(woken.keySet()));
        for (UnfinishedWorkTracker.Mark mark : due) {
            woken.put(mark.organisation(), mark);
            runner.wake(WorkKind.CHORES, mark.organisation());
        }
        return due.stream().map(UnfinishedWorkTracker.Mark::organisation).toList();
    }

    Optional<UnfinishedWorkTracker.Mark> markOf(OrganisationId organisation) {
        return Optional.ofNullable(woken.get(organisation));
    }

    void looked(UnfinishedWorkTracker.Mark mark) {
        woken.remove(mark.organisation());
        if (woken.isEmpty()) {
            runner.wake(kind(), WorkRunner.INSTALLATION);
        }
    }
}
