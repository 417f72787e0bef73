package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/** Deletes old events, about once a day for each organisation that has some. */
@ApplicationScoped
class EventExpiryTask implements ScheduledTask {
    private static final Duration LATE_BY = Duration.ofDays(1);

    /** After a long stop, old events may still wait for their subscribers. */
    private static final Duration NOT_AFTER_START = Duration.ofHours(6);

    private final DomainEventRepository domainEventRepository;
    private final long startedAt;
    private final EventLog eventLog;

    @Inject
    EventExpiryTask(DomainEventRepository domainEventRepository, Clock clock, EventLog eventLog) {
        this.domainEventRepository = domainEventRepository;
        this.startedAt = clock.millis();
        this.eventLog = eventLog;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> domainEventRepository
                .oldestTime()
                .map(oldest -> Math.max(
                        startedAt + NOT_AFTER_START.toMillis(),
                        oldest + EventLog.KEPT.plus(LATE_BY).toMillis()))
                .orElse(NEVER);
    }

    @Override
    public void run(OrganisationId organisation) {
        eventLog.forgetOldEvents(organisation);
    }
}
