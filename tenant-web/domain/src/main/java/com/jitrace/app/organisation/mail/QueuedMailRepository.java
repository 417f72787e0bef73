package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Makes the letters due again that these web nodes were sending. */
    void takeBackFrom(Set<String> silentNodes, long now) {
        Sql.of(
                        "UPDATE queued_mail SET due_at = ?, lease_holder = NULL WHERE lease_holder IN (?) AND state = 'WAITING'",
                        now,
                        silentNodes)
                .execute(session);
    }

    Optional<QueuedMail> find(String id) {
        return Optional.ofNullable(session.find(QueuedMail.class, id));
    }

    void insert(QueuedMail queuedMail) {
        session.persist(queuedMail);
    }

    /** Whether a letter is to be sent, merged or given up. It locks nothing, so an idle node may ask often. */
    boolean hasDue(long now) {
        return !Sql.of("SELECT id FROM queued_mail WHERE state IN ('WAITING', 'HELD') AND due_at <= ? LIMIT 1", now)
                .texts(session)
                .isEmpty();
    }

    Optional<QueuedMail> lockFirstHeld(long now) {
        return lockFirst(session.createQuery(
                        "from QueuedMail m where m.state = :held and m.dueAt <= :now order by m.dueAt",
                        QueuedMail.class)
                .setParameter("held", QueuedMail.State.HELD)
                .setParameter("now", now));
    }

    Optional<QueuedMail> lockFirstDue(MailRate.DueLane due, long now) {
        return lockFirst(session.createQuery(
                        "from QueuedMail m where m.state = :waiting and m.lane = :lane and m.senderId = :sender and m.dueAt <= :now order by m.dueAt",
                        QueuedMail.class)
                .setParameter("waiting", QueuedMail.State.WAITING)
                .setParameter("lane", due.lane())
                .setParameter("sender", due.senderId())
                .setParameter("now", now));
    }

    private Optional<QueuedMail> lockFirst(SelectionQuery<QueuedMail> query) {
        return RowLocks.lockAll(session, QueuedMail.class, query.setMaxResults(1)).stream()
                .findFirst();
    }

    /** Some of the letters that have waited too long, and that no web node is sending. */
    List<QueuedMail> lockOverdue(long now) {
        return RowLocks.lockAll(
                session,
                QueuedMail.class,
                session.createQuery(
                                "from QueuedMail m where m.state = :waiting and m.createdAt <= :created and m.dueAt <= :now order by m.createdAt",
                                QueuedMail.class)
                        .setParameter("waiting", QueuedMail.State.WAITING)
                        .setParameter("created", now - QueuedMail.TRIED_FOR.toMillis())
                        .setParameter("now", now)
                        .setMaxResults(ROWS_MAX));
    }

    List<MailRate.DueLane> dueLanes(long now) {
        return Sql.of(
                        "SELECT sender_id, lane FROM queued_mail WHERE state = 'WAITING' GROUP BY state, lane, sender_id HAVING MIN(due_at) <= ?",
                        now)
                .list(session, MailRate.DueLane.class);
    }

    long countTriedSince(long since) {
        return Sql.of("SELECT COUNT(*) FROM queued_mail WHERE tried_at > ?", since)
                .number(session);
    }

    /** By the lane's name. */
    Map<String, Long> countDue(String senderId, long now) {
        return Sql.of(
                        "SELECT lane, COUNT(*) FROM queued_mail WHERE state = 'WAITING' AND lane IN (?) AND sender_id = ? AND due_at <= ? GROUP BY lane",
                        Stream.of(MailLane.values()).map(Enum::name).toList(),
                        senderId,
                        now)
                .sums(session);
    }

    Map<String, QueuedMail.State> states(Collection<String> ids) {
        return Sql.of("SELECT id, state FROM queued_mail WHERE id IN (?)", ids)
                .list(session, row -> Map.entry(row.getString("id"), QueuedMail.State.valueOf(row.getString("state"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    MailWorker.Dropped droppedSince(long since) {
        Sql dropped = Sql.of("FROM queued_mail WHERE state = 'BOUNCED' AND due_at > ?", since);
        return Sql.of(
                        "SELECT COUNT(*) AS letters, COALESCE((SELECT fault ? ORDER BY due_at DESC LIMIT 1), '') AS fault ?",
                        dropped,
                        dropped)
                .list(session, MailWorker.Dropped.class)
                .getFirst();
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
