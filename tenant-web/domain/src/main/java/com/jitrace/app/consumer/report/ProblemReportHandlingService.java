package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Lets users of a brand, or operators, read and answer the reports that their organisation received. */
@ApplicationScoped
public class ProblemReportHandlingService {
    public static final int ANSWER_CHARACTERS_MAX = 1_000;
    public static final int ROWS_MAX = 200;

    /** Most reports that are closed with one answer. */
    public static final int CLOSED_REPORTS_MAX = 5_000;

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final ProblemReportRepository problemReportRepository;

    @Inject
    ProblemReportHandlingService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            EventPublisher eventPublisher,
            SecurityLog log,
            ProblemReportRepository problemReportRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.eventPublisher = eventPublisher;
        this.log = log;
        this.problemReportRepository = problemReportRepository;
    }

    /** The reports, newest first; at most 200. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<ProblemReport> all() {
        return all(ProblemReportFilter.ALL, 0);
    }

    /** Those that fit a filter, after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<ProblemReport> all(ProblemReportFilter filter, int offset) {
        return databases.inTransaction(
                user.required().organisation(), () -> problemReportRepository.list(filter, offset, ROWS_MAX));
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public ListRows<ProblemReport> page(ProblemReportFilter filter, ListQuery query) {
        OrganisationId own = user.required().organisation();
        return databases
                .inTransaction(own, () -> problemReportRepository.pageIds(filter, query))
                .load(ids -> databases.inTransaction(own, () -> problemReportRepository.load(ids)));
    }

    /** The ids of the reports that fit a filter, are not closed, and had come by this time in milliseconds since 1970. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    public List<String> unclosed(ProblemReportFilter filter, long until) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> problemReportRepository.unclosedUntil(filter, until, CLOSED_REPORTS_MAX));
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
        return OptionalInt.of(databases.inTransaction(user.required().organisation(), () -> {
            List<String> open = problemReportRepository.lockUnclosed(ids);
            if (!open.isEmpty()) {
                long now = clock.millis();
                problemReportRepository.closeAll(open, tidy, now);
                eventPublisher.publish(new ReportsClosedEvent(open.getFirst(), open.size(), now));
            }
            return open.size();
        }));
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public Optional<ProblemReport> find(String id) {
        return databases.inTransaction(user.required().organisation(), () -> problemReportRepository.find(id));
    }

    /** The hashes of a report's photos, in the order of their upload. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public List<String> list(String id) {
        return databases.inTransaction(user.required().organisation(), () -> problemReportRepository.photoHashes(id));
    }

    /** A photo of one of this organisation's reports. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
    public Optional<ReportPhoto> one(String id, String hash) {
        return databases.inTransaction(
                user.required().organisation(), () -> problemReportRepository.findPhoto(id, hash));
    }

    /** Sets a report's status and the answer for the consumer; false when there is no such report or the answer is too long. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    public boolean answer(String id, ProblemReportStatus status, String answer) {
        String tidy = answer.strip();
        if (tidy.length() > ANSWER_CHARACTERS_MAX) {
            return false;
        }
        return databases.inTransaction(user.required().organisation(), () -> {
            Optional<ProblemReport> report = problemReportRepository.find(id);
            report.ifPresent(one -> one.become(status, tidy, clock.millis()));
            if (report.isPresent() && status == ProblemReportStatus.CLOSED) {
                eventPublisher.publish(new ReportsClosedEvent(id, 1, clock.millis()));
            }
            return report.isPresent();
        });
    }

    /** Closes a report and erases what the consumer sent, for one who asks for it; false when there is no such report. */
    @Allowed({Role.BRAND_ADMIN, Role.OPERATOR})
    public boolean erase(String id) {
        return databases.inTransaction(user.required().organisation(), () -> {
            Optional<ProblemReport> report = problemReportRepository.find(id);
            report.ifPresent(one -> {
                problemReportRepository
                        .erase(List.of(one.id()), clock.millis())
                        .ifPresent(closed -> eventPublisher.publish(closed));
                log.recordInTransaction(user.required(), SecurityEvent.Kind.REPORT_ERASED, one.reference());
            });
            return report.isPresent();
        });
    }

    /** The number of this organisation's new reports. */
    public long waiting() {
        return databases.inTransaction(
                user.required().organisation(), () -> problemReportRepository.count(ProblemReportStatus.NEW));
    }
}
