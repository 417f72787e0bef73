package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Sql;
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

    @Inject
    ReportErasureChore(Databases databases, Organisations organisations, Events events, Clock clock) {
        this.databases = databases;
        this.organisations = organisations;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        boolean ended = organisations.hasEnded(organisation);
        return (session, look) ->
                ended && !new ProblemReportRepository(session).unclosed(Sql.of("TRUE"), 1).isEmpty()
                        ? look.now()
                        : Sql.of(
                                        "SELECT COALESCE(MIN(changed_at) + ?, ?) FROM problem_report WHERE erased = 0",
                                        KEPT.toMillis(),
                                        NEVER)
                                .number(session);
    }

    @Override
    public void run(OrganisationId organisation) {
        boolean ended = organisations.hasEnded(organisation);
        databases.of(organisation, session -> {
            if (ended) {
                Sql.of("UPDATE problem_report SET status = 'CLOSED', contact = '' WHERE status <> 'CLOSED'")
                        .execute(session);
            }
            List<String> old = Sql.of(
                            "SELECT id FROM problem_report WHERE erased = 0 AND changed_at <= ? LIMIT ?",
                            clock.millis() - KEPT.toMillis(),
                            REPORTS_PER_RUN)
                    .texts(session);
            new ProblemReportRepository(session).erase(old, clock.millis()).ifPresent(closed -> events.publish(session, closed));
            return true;
        });
    }
}
