package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Erases reports at the end of their term, and closes those of an organisation that has left, which erases their contacts. */
@ApplicationScoped
class ProblemReportErasureTask implements ScheduledTask {
    static final Duration KEPT = Duration.ofDays(730);
    private static final int REPORTS_PER_RUN = 200;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final ProblemReportRepository problemReportRepository;

    @Inject
    ProblemReportErasureTask(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            EventPublisher eventPublisher,
            Clock clock,
            ProblemReportRepository problemReportRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.problemReportRepository = problemReportRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        boolean ended = organisationDirectory.hasEnded(organisation);
        return look -> ended && problemReportRepository.hasUnclosed()
                ? look.now()
                : problemReportRepository.nextErasureAt(KEPT);
    }

    @Override
    public void run(OrganisationId organisation) {
        boolean ended = organisationDirectory.hasEnded(organisation);
        databases.inTransaction(organisation, () -> {
            if (ended) {
                problemReportRepository.closeEverything();
            }
            List<String> old = problemReportRepository.dueForErasure(clock.millis() - KEPT.toMillis(), REPORTS_PER_RUN);
            problemReportRepository.erase(old, clock.millis()).ifPresent(closed -> eventPublisher.publish(closed));
            return true;
        });
    }
}
