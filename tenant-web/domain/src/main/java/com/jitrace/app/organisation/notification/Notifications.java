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
    private static final int ROWS_MAX = 50;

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
        SignedIn who = user.required();
        return databases.of(who.organisation(), session -> unseen(session, who));
    }

    private static List<Notification> unseen(Session session, SignedIn who) {
        return session.createQuery(
                        "from Notification n where n.accountId = :account and n.seenAt = 0 order by n.id desc",
                        Notification.class)
                .setParameter("account", who.accountId())
                .setMaxResults(ROWS_MAX)
                .list();
    }

    /** Marks the signed-in user's notifications up to and including this id as seen. */
    public void seen(long upTo) {
        SignedIn who = user.required();
        databases.of(who.organisation(), session -> {
            unseen(session, who).stream()
                    .filter(notice -> notice.id() <= upTo)
                    .forEach(notice -> notice.seen(clock.millis()));
            return true;
        });
    }
}
