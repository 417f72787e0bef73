package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Lets users of a brand, or operators, read and answer the reports that their organisation received. */
@ApplicationScoped
public class HandlingReports {
    public static final int ANSWER_CHARACTERS_MAX = 1_000;
    public static final int ROWS_MAX = 200;

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    HandlingReports(Databases databases, CurrentUser user, Clock clock) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
    }

    /** The reports, newest first; at most 200. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<ProblemReport> all() {
        return all(0);
    }

    /** The same after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<ProblemReport> all(int offset) {
        return databases.of(
                user.required().organisation(),
                session -> session.createQuery(
                                "from ProblemReport r order by r.reportedAt desc, r.id", ProblemReport.class)
                        .setFirstResult(offset)
                        .setMaxResults(ROWS_MAX)
                        .list());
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
