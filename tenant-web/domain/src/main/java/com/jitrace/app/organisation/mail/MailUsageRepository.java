package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Counts the letters of all web nodes by the hour, in the caller's transaction on the control database. */
@Dependent
class MailUsageRepository {
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    private final Session session;

    @Inject
    MailUsageRepository(Session session) {
        this.session = session;
    }

    /** Keeps other web nodes from choosing a letter. It must be the transaction's first read, so that later reads see their choices. */
    long lockNextTurn() {
        return Sql.of("SELECT number + 1 FROM mail_turn WHERE id = 1 FOR UPDATE")
                .number(session);
    }

    /** Includes the whole hour in which the 24 hours begin. */
    List<MailUsage> lastDay(long now) {
        return Sql.of(
                        "SELECT sender_id, lane, SUM(letters) AS letters, MAX(last_turn) AS last_turn FROM mail_usage WHERE hour_at >= ? GROUP BY sender_id, lane",
                        hourOf(now) - Duration.ofDays(1).toMillis())
                .list(session, MailUsage.class);
    }

    void count(QueuedMail mail, long turn) {
        Sql.of("UPDATE mail_turn SET number = ? WHERE id = 1", turn).execute(session);
        Sql.of(
                        "INSERT INTO mail_usage (hour_at, sender_id, lane, letters, last_turn) VALUES (?, ?, ?, 1, ?) ON DUPLICATE KEY UPDATE letters = letters + 1, last_turn = ?",
                        hourOf(mail.triedAt()),
                        mail.senderId(),
                        mail.lane().name(),
                        turn,
                        turn)
                .execute(session);
    }

    /** For a letter that was counted and will be tried again, so that an outage does not use up the day. */
    void uncount(QueuedMail mail) {
        Sql.of(
                        "UPDATE mail_usage SET letters = letters - 1 WHERE hour_at = ? AND sender_id = ? AND lane = ?",
                        hourOf(mail.triedAt()),
                        mail.senderId(),
                        mail.lane().name())
                .execute(session);
    }

    private static long hourOf(long time) {
        return time - time % HOUR_MILLIS;
    }
}
