package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.time.Clock;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/** One organisation's use of a thread. Its whole time is charged to the paying brand, also beyond the budget. */
public final class WorkTurn {
    static final Duration BUDGET = Duration.ofSeconds(2);

    private static final Logger LOG = Logger.getLogger(WorkTurn.class.getName());

    private final OrganisationId organisation;
    private final Clock clock;
    private final long startedAt;
    private int failures;

    public WorkTurn(OrganisationId organisation, Clock clock) {
        this.organisation = organisation;
        this.clock = clock;
        this.startedAt = clock.millis();
    }

    public OrganisationId organisation() {
        return organisation;
    }

    /** Whether the budget allows a further step. */
    public boolean hasTime() {
        return !isOverBudget() && !Thread.currentThread().isInterrupted();
    }

    /** Logs and counts the failure of a step that will be retried. */
    public void failed(String step, RuntimeException cause) {
        failures++;
        String owner =
                organisation.equals(WorkRunner.INSTALLATION) ? "the installation" : "organisation " + organisation;
        // an interrupt means that the application stops
        LOG.log(
                Thread.currentThread().isInterrupted() ? Level.FINE : Level.WARNING,
                step + " of " + owner + " failed; will retry",
                cause);
    }

    boolean isOverBudget() {
        return elapsedMillis() >= BUDGET.toMillis();
    }

    long elapsedMillis() {
        return Math.max(0, clock.millis() - startedAt);
    }

    int failures() {
        return failures;
    }
}
