package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Erases reports at the end of their term, and closes those of an organisation that has left, which erases their contacts. */
@ApplicationScoped
class ReportErasureChore implements Chore {
    static final Duration KEPT = Duration.ofDays(730);
    private static final int REPORTS_PER_RUN = 200;

    private final Databases databases;
    private final Organisations organisations;
    private final Events events;
    private final Clock clock;
    private final ProblemReportRepository problemReportRepository;

    @Inject
    ReportErasureChore(
            Databases databases,
            Organisations organisations,
            Events events,
            Clock clock,
            ProblemReportRepository problemReportRepository) {
        this.databases = databases;
        this.organisations = organisations;
        this.events = events;
        this.clock = clock;
        this.problemReportRepository = problemReportRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        boolean ended = organisations.hasEnded(organisation);
        return look -> ended && problemReportRepository.hasUnclosed()
                ? look.now()
                : problemReportRepository.nextErasureAt(KEPT);
    }

    @Override
    public void run(OrganisationId organisation) {
        boolean ended = organisations.hasEnded(organisation);
        databases.inTransaction(organisation, () -> {
            if (ended) {
                problemReportRepository.closeEverything();
            }
            List<String> old = problemReportRepository.dueForErasure(clock.millis() - KEPT.toMillis(), REPORTS_PER_RUN);
            problemReportRepository.erase(old, clock.millis()).ifPresent(closed -> events.publish(closed));
            return true;
        });
    }
}
