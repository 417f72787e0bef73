package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import org.hibernate.Session;

/** Reads the signed-in user's notifications. */
@ApplicationScoped
public class Notifications {
    public static final int ROWS_MAX = 50;

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    Notifications(Databases databases, CurrentUser user, Clock clock) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
    }

    /** The signed-in user's unseen notifications, newest first; at most 50. */
    public List<Notification> unseen() {
        return unseenBefore(Long.MAX_VALUE);
    }

    /** The same among those with a smaller id. */
    public List<Notification> unseenBefore(long id) {
        SignedIn who = user.required();
        return databases.of(who.organisation(), session -> unseen(session, who, id - 1));
    }

    private static List<Notification> unseen(Session session, SignedIn who, long upTo) {
        return session.createQuery(
                        "from Notification n where n.accountId = :account and n.seenAt = 0 and n.id <= :upTo order by n.id desc",
                        Notification.class)
                .setParameter("account", who.accountId())
                .setParameter("upTo", upTo)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    /** Marks the signed-in user's notifications up to and including this id as seen; at most the newest 50 of them. */
    public void seen(long upTo) {
        SignedIn who = user.required();
        databases.of(who.organisation(), session -> {
            unseen(session, who, upTo).forEach(notice -> notice.seen(clock.millis()));
            return true;
        });
    }
}
