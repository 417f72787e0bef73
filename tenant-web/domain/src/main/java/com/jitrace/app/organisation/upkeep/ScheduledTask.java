package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.tenancy.OrganisationId;

/** Work in an organisation's database that no request or event starts: what a crash or another node left, and what is due by the clock. */
public interface ScheduledTask {
    long NEVER = Long.MAX_VALUE;

    /**
     * @param now in milliseconds since 1970
     * @param inUse whether somebody works for the organisation at present
     */
    record Look(long now, boolean inUse) {}

    /** Finds out when a scheduled task is next due. All of an organisation's share one transaction, which changes nothing. */
    @FunctionalInterface
    interface Schedule {
        /** In milliseconds since 1970, or {@link #NEVER}. */
        long dueAt(Look look);
    }

    /** Called outside transactions. */
    Schedule schedule(OrganisationId organisation);

    /** Does the work or hands it to its thread; called outside transactions and without a user. */
    void run(OrganisationId organisation);
}
