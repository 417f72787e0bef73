package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.query.SelectionQuery;

/** Reads and writes the table {@code queued_mail} in the open database. */
@Dependent
public class QueuedMailRepository {
    private static final int ROWS_MAX = 50;

    private final Session session;

    @Inject
    QueuedMailRepository(Session session) {
        this.session = session;
    }

    /** Letters of these organisations that bounced or wait after a failed attempt, newest first. */
    public List<QueuedMail> undelivered(List<String> organisationIds) {
        return session.createQuery(
                        "from QueuedMail m where m.organisationId in (:ids) and m.fault <> '' order by m.createdAt desc",
                        QueuedMail.class)
                .setParameterList("ids", organisationIds)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    long countSince(String address, String kind, long since) {
        return Sql.of(
                        "SELECT COUNT(*) FROM queued_mail WHERE address = ? AND kind = ? AND created_at > ?",
                        address,
                        kind,
                        since)
                .number(session);
    }

    Optional<QueuedMail> find(String id) {
        return Optional.ofNullable(session.find(QueuedMail.class, id));
    }

    void insert(QueuedMail queuedMail) {
        session.persist(queuedMail);
    }

    Optional<QueuedMail> firstDue(QueuedMail.State state, long now) {
        SelectionQuery<QueuedMail> first = session.createQuery(
                        "from QueuedMail m where m.state = :state and m.dueAt <= :now order by m.dueAt",
                        QueuedMail.class)
                .setParameter("state", state)
                .setParameter("now", now)
                .setMaxResults(1);
        return RowLocks.lockAll(session, QueuedMail.class, first).stream().findFirst();
    }

    List<QueuedMail> heldFor(String address, String organisationId) {
        return session.createQuery(
                        "from QueuedMail m where m.state = :held and m.address = :address and m.organisationId = :organisation order by m.createdAt",
                        QueuedMail.class)
                .setParameter("held", QueuedMail.State.HELD)
                .setParameter("address", address)
                .setParameter("organisation", organisationId)
                .list();
    }

    MailWorker.Backlog backlog(long now) {
        return Sql.of(
                        "SELECT COUNT(*) AS waiting, COALESCE(MIN(created_at), ?) AS oldest_at, COALESCE((SELECT fault FROM queued_mail WHERE state = 'WAITING' AND fault <> '' ORDER BY created_at LIMIT 1), '') AS first_fault FROM queued_mail WHERE state = 'WAITING'",
                        now)
                .list(
                        session,
                        row -> new MailWorker.Backlog(
                                row.getLong("waiting"),
                                Duration.ofMillis(now - row.getLong("oldest_at")),
                                row.getString("first_fault")))
                .getFirst();
    }
}
