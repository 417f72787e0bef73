package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Function;
import org.hibernate.Session;

/** The timelines of cases, in the caller's transaction on the brand's database. */
@Dependent
public class CaseTimelineRepository {
    /** A case with so many steps takes only its decision and a pending answer. */
    public static final int ENTRIES_MAX = 200;

    private final AlertRepository alertRepository;
    private final Session session;

    @Inject
    CaseTimelineRepository(AlertRepository alertRepository, Session session) {
        this.alertRepository = alertRepository;
        this.session = session;
    }

    /** Returns the entry's number. */
    public long add(long alert, CaseTimelineEntry entry) {
        Sql.of(
                        "INSERT INTO case_entry (alert_id, kind, who, subject, words, written_at) VALUES (?)",
                        List.of(alert, entry.step().name(), entry.who(), entry.subject(), entry.words(), entry.at()))
                .execute(session);
        return Sql.of("SELECT LAST_INSERT_ID()").number(session);
    }

    /** Oldest first. */
    List<CaseTimelineEntry> entriesOf(long alert) {
        return Sql.of(
                        "SELECT kind, who, subject, words, written_at FROM case_entry WHERE alert_id = ? ORDER BY id",
                        alert)
                .list(
                        session,
                        row -> new CaseTimelineEntry(
                                AlertCaseActionKind.valueOf(row.getString("kind")),
                                row.getString("who"),
                                row.getString("subject"),
                                row.getString("words"),
                                row.getLong("written_at")));
    }

    /** Runs a step on the locked alert, if it exists and has room for it. It must begin the transaction, so that it sees what others have just done. */
    public CaseStepResult step(long alert, Function<Alert, CaseStepResult> work) {
        return alertRepository
                .lock(alert)
                .map(locked -> Sql.of("SELECT COUNT(*) FROM case_entry WHERE alert_id = ?", alert)
                                        .number(session)
                                < ENTRIES_MAX
                        ? work.apply(locked)
                        : CaseStepResult.TOO_MANY_ENTRIES)
                .orElse(CaseStepResult.NOT_FOUND);
    }
}
