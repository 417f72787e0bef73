package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code notice} in the open database. */
@Dependent
public class NotificationRepository {

    private final Session session;

    @Inject
    NotificationRepository(Session session) {
        this.session = session;
    }

    List<Notification> unseen(SignedInUser who, long upTo) {
        return session.createQuery(
                        "from Notification n where n.accountId = :account and n.seenAt = 0 and n.id <= :upTo order by n.id desc",
                        Notification.class)
                .setParameter("account", who.accountId())
                .setParameter("upTo", upTo)
                .setMaxResults(UserNotificationReader.ROWS_MAX)
                .list();
    }

    public long countSources(String kind, long since) {
        return Sql.of("SELECT COUNT(DISTINCT source) FROM notice WHERE kind = ? AND told_at > ?", kind, since)
                .number(session);
    }

    boolean hasAnyToMail() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM notice WHERE to_mail = 1)").number(session) == 1;
    }

    List<Notification> toMail(int rowsMax) {
        return session.createQuery("from Notification n where n.toMail = 1 order by n.id", Notification.class)
                .setMaxResults(rowsMax)
                .list();
    }

    int markMailed(long notificationId) {
        return session.createMutationQuery("update Notification n set n.toMail = 0 where n.id = :id")
                .setParameter("id", notificationId)
                .executeUpdate();
    }

    List<String> recipientsOf(String source) {
        return Sql.of("SELECT account_id FROM notice WHERE source = ?", source).texts(session);
    }

    void insert(Notification notification) {
        session.persist(notification);
    }
}
