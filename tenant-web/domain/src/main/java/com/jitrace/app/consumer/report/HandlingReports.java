package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.hibernate.Session;

/** Lets users of a brand, or operators, read and answer the reports that their organisation received. */
@ApplicationScoped
public class HandlingReports {
    public static final int ANSWER_CHARACTERS_MAX = 1_000;
    public static final int ROWS_MAX = 200;

    /** Most reports that are closed with one answer. */
    public static final int CLOSED_REPORTS_MAX = 5_000;

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final Events events;
    private final SecurityLog log;

    @Inject
    HandlingReports(Databases databases, CurrentUser user, Clock clock, Events events, SecurityLog log) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.events = events;
        this.log = log;
    }

    /** The reports, newest first; at most 200. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<ProblemReport> all() {
        return all(ReportFilter.ALL, 0);
    }

    /** Those that fit a filter, after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<ProblemReport> all(ReportFilter filter, int offset) {
        return databases.of(
                user.required().organisation(),
                session -> new ProblemReportRepository(session).list(filter.condition(), offset, ROWS_MAX));
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public ListRows<ProblemReport> page(ReportFilter filter, ListQuery query) {
        OrganisationId own = user.required().organisation();
        return databases
                .of(own, session -> new ProblemReportRepository(session).listed(filter.condition(), query))
                .load(ids -> databases.of(own, session -> new ProblemReportRepository(session).load(ids)));
    }

    /** The ids of the reports that fit a filter, are not closed, and had come by this time in milliseconds since 1970. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    public List<String> unclosed(ReportFilter filter, long until) {
        return databases.of(
                user.required().organisation(),
                session -> new ProblemReportRepository(session)
                        .unclosed(filter.condition().andIf(true, "r.reported_at <= ?", until), CLOSED_REPORTS_MAX));
    }

    /**
     * Closes reports with one answer, and deletes their contact data. A report that is closed already keeps its answer.
     *
     * @return how many were closed; empty when the answer is blank or too long, or the reports are too many
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    public OptionalInt close(List<String> ids, String answer) {
        String tidy = answer.strip();
        if (tidy.isEmpty() || tidy.length() > ANSWER_CHARACTERS_MAX || ids.size() > CLOSED_REPORTS_MAX) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(databases.of(user.required().organisation(), session -> {
            List<String> open = Sql.of(
                            "SELECT id FROM problem_report WHERE id IN (?) AND status <> 'CLOSED' FOR UPDATE",
                            ids.stream().map(Sql::ascii).toList())
                    .texts(session);
            if (!open.isEmpty()) {
                long now = clock.millis();
                Sql.of(
                                "UPDATE problem_report SET status = 'CLOSED', answer = ?, contact = '', changed_at = ? WHERE id IN (?)",
                                tidy,
                                now,
                                open)
                        .execute(session);
                events.publish(session, new ReportsClosed(open.getFirst(), open.size(), now));
            }
            return open.size();
        }));
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public Optional<ProblemReport> find(String id) {
        return databases.of(
                user.required().organisation(),
                session -> Optional.ofNullable(session.find(ProblemReport.class, Sql.ascii(id))));
    }

    /** The hashes of a report's photos, in the order of their upload. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<String> list(String id) {
        return databases.of(
                user.required().organisation(),
                session -> session.createQuery(
                                "select p.hash from ReportPhoto p where p.reportId = :id order by p.id", String.class)
                        .setParameter("id", id)
                        .list());
    }

    /** A photo of one of this organisation's reports. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public Optional<ReportPhoto> one(String id, String hash) {
        return databases.of(
                user.required().organisation(),
                session -> session.createQuery(
                                "from ReportPhoto p where p.reportId = :id and p.hash = :hash", ReportPhoto.class)
                        .setParameter("id", id)
                        .setParameter("hash", hash)
                        .setMaxResults(1)
                        .uniqueResultOptional());
    }

    /** Sets a report's status and the answer for the consumer; false when there is no such report or the answer is too long. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    public boolean answer(String id, ReportStatus status, String answer) {
        String tidy = answer.strip();
        if (tidy.length() > ANSWER_CHARACTERS_MAX) {
            return false;
        }
        return databases.of(user.required().organisation(), session -> {
            Optional<ProblemReport> report = Optional.ofNullable(session.find(ProblemReport.class, Sql.ascii(id)));
            report.ifPresent(one -> one.become(status, tidy, clock.millis()));
            if (report.isPresent() && status == ReportStatus.CLOSED) {
                events.publish(session, new ReportsClosed(id, 1, clock.millis()));
            }
            return report.isPresent();
        });
    }

    /** Closes a report and erases what the consumer sent, for one who asks for it; false when there is no such report. */
    @Allowed({Role.BRAND_ADMIN, Role.OPERATOR})
    public boolean erase(String id) {
        return databases.of(user.required().organisation(), session -> {
            Optional<ProblemReport> report = Optional.ofNullable(session.find(ProblemReport.class, Sql.ascii(id)));
            report.ifPresent(one -> {
                new ProblemReportRepository(session)
                        .erase(List.of(one.id()), clock.millis())
                        .ifPresent(closed -> events.publish(session, closed));
                log.record(session, user.required(), SecurityEvent.Kind.REPORT_ERASED, one.reference());
            });
            return report.isPresent();
        });
    }

    /** The number of this organisation's new reports. */
    public long waiting() {
        return databases.of(user.required().organisation(), session -> count(session, ReportStatus.NEW));
    }

    static long count(Session session, ReportStatus status) {
        return session.createQuery("select count(r) from ProblemReport r where r.status = :status", Long.class)
                .setParameter("status", status)
                .uniqueResult();
    }
}
