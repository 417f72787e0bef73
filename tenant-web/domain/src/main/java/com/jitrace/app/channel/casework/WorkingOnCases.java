package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ReportKind;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.goods.media.CleanPhoto;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Assigns cases, and adds notes, photos and consumers' reports to them. A decided case still takes all but an assignment. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class WorkingOnCases {
    public static final int PHOTOS_MAX = 12;
    public static final int CAPTION_CHARACTERS_MAX = 200;

    /** One report of a faulty product says nothing about its code. */
    private static final List<ReportKind> DOUBTING_THE_CODE = List.of(
            ReportKind.COPIED, ReportKind.UNAUTHORISED_SELLER, ReportKind.CODE_MISSING, ReportKind.FOREIGN_LINK);

    private record ReportedItem(String ref, int itemIndex) {}

    private final UnitOfWork unitOfWork;
    private final Accounts accounts;
    private final Events events;

    @Inject
    WorkingOnCases(UnitOfWork unitOfWork, Accounts accounts, Events events) {
        this.unitOfWork = unitOfWork;
        this.accounts = accounts;
        this.events = events;
    }

    /** Those to whom a case can be given, by name. */
    public List<SignedIn> colleagues() {
        return accounts.having(unitOfWork.user().organisation(), Set.of(Role.BRAND_ADMIN, Role.BRAND_USER)).stream()
                .flatMap(account -> accounts.byId(account).stream())
                .sorted(Comparator.comparing(SignedIn::displayName))
                .toList();
    }

    /** @param account a colleague, who is notified; or "" for nobody */
    public CaseOutcome assign(long id, String account) {
        Optional<SignedIn> colleague = colleagues().stream()
                .filter(one -> one.accountId().equals(account))
                .findFirst();
        if (colleague.isEmpty() && !account.isEmpty()) {
            return CaseOutcome.NO_COLLEAGUE;
        }
        return unitOfWork.inOwnDatabase(session -> new CaseLogRepository(session, id).step(alert -> {
            if (!alert.isOpen()) {
                return CaseOutcome.ALREADY_DECIDED;
            } else if (!alert.assignee().equals(account)) {
                new AlertRepository(session).assign(id, account, unitOfWork.now());
                if (colleague.isPresent()) {
                    takeUp(session, id);
                }
                long entry = add(
                        session,
                        id,
                        colleague.isPresent() ? CaseStep.ASSIGNED : CaseStep.UNASSIGNED,
                        colleague.map(SignedIn::displayName).orElse(""),
                        "");
                if (colleague.isPresent() && !account.equals(unitOfWork.user().accountId())) {
                    events.publish(session, new CaseAssigned(id, account, entry));
                }
            }
            return CaseOutcome.DONE;
        }));
    }

    /** A person now stands behind what single sources have said so far. Later reports do not inherit that. */
    private static void takeUp(Session session, long id) {
        AlertRepository alerts = new AlertRepository(session);
        alerts.namePartner(id);
        Sql.of(
                        "SELECT DISTINCT r.ref, r.item_index FROM case_report c JOIN problem_report r ON r.id = c.report_id WHERE c.alert_id = ? AND c.raised AND r.ref <> '' AND r.kind IN (?)",
                        id,
                        DOUBTING_THE_CODE.stream().map(ReportKind::name).toList())
                .list(session, ReportedItem.class)
                .forEach(item -> alerts.addCode(id, item.ref(), item.itemIndex()));
    }

    /** Adds a note, which no partner sees. */
    public CaseOutcome note(long id, String words) {
        if (!CaseEntry.areWords(words)) {
            return CaseOutcome.WORDS;
        }
        return unitOfWork.inOwnDatabase(session -> new CaseLogRepository(session, id).step(alert -> {
            add(session, id, CaseStep.NOTE, "", words);
            return CaseOutcome.DONE;
        }));
    }

    /** Keeps only the pixels of an upload. The same photo is added once. Throws {@link com.jitrace.app.limit.Busy} when too many come at once. */
    public CaseOutcome addPhoto(long id, byte[] upload, String caption) {
        Optional<CleanPhoto> photo =
                caption.length() > CAPTION_CHARACTERS_MAX ? Optional.empty() : CleanPhoto.of(upload);
        if (photo.isEmpty()) {
            return CaseOutcome.NOT_A_PHOTO;
        }
        byte[] jpeg = photo.get().jpeg();
        String hash = Hash.over(jpeg).hex();
        return unitOfWork.inOwnDatabase(session -> new CaseLogRepository(session, id).step(alert -> {
            List<String> stored =
                    Sql.of("SELECT hash FROM case_photo WHERE alert_id = ?", id).texts(session);
            if (stored.contains(hash)) {
                return CaseOutcome.DONE;
            } else if (stored.size() >= PHOTOS_MAX) {
                return CaseOutcome.TOO_MANY_PHOTOS;
            }
            Sql.of(
                            "INSERT INTO case_photo (alert_id, hash, content, added_at) VALUES (?, ?, ?, ?)",
                            id,
                            hash,
                            jpeg,
                            unitOfWork.now())
                    .execute(session);
            add(session, id, CaseStep.PHOTO, hash, caption);
            return CaseOutcome.DONE;
        }));
    }

    /** @param report the id or the reference of a consumer's report */
    public CaseOutcome attach(long id, String report) {
        String named = Sql.ascii(report.strip());
        return unitOfWork.inOwnDatabase(session -> new CaseLogRepository(session, id).step(alert -> {
            List<ProblemReport> found =
                    new ProblemReportRepository(session).list(Sql.of("r.id = ? OR r.reference = ?", named, named), 0, 1);
            if (found.isEmpty()) {
                return CaseOutcome.NO_REPORT;
            }
            String reportId = found.getFirst().id();
            if (Sql.of("SELECT COUNT(*) FROM case_report WHERE alert_id = ? AND report_id = ?", id, reportId)
                            .number(session)
                    == 0) {
                Sql.of("INSERT INTO case_report (alert_id, report_id, raised) VALUES (?, ?, FALSE)", id, reportId)
                        .execute(session);
                add(session, id, CaseStep.REPORT, found.getFirst().reference(), "");
            }
            return CaseOutcome.DONE;
        }));
    }

    private long add(Session session, long id, CaseStep step, String subject, String words) {
        return new CaseLogRepository(session, id)
                .add(new CaseEntry(step, unitOfWork.user().displayName(), subject, words, unitOfWork.now()));
    }
}
