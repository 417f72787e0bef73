package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** Reads the signed-in user's notifications. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class UserNotificationReader {
    public static final int ROWS_MAX = 50;

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final NotificationRepository notificationRepository;

    @Inject
    UserNotificationReader(
            Databases databases, CurrentUser user, Clock clock, NotificationRepository notificationRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.notificationRepository = notificationRepository;
    }

    /** The signed-in user's unseen notifications, newest first; at most 50. */
    public List<Notification> unseen() {
        return unseenBefore(Long.MAX_VALUE);
    }

    /** The same among those with a smaller id. */
    public List<Notification> unseenBefore(long id) {
        SignedInUser who = user.required();
        return databases.inTransaction(who.organisation(), () -> notificationRepository.unseen(who, id - 1));
    }

    /** Marks the signed-in user's notifications up to and including this id as seen; at most the newest 50 of them. */
    public void seen(long upTo) {
        SignedInUser who = user.required();
        databases.inTransaction(who.organisation(), () -> {
            notificationRepository.unseen(who, upTo).forEach(notice -> notice.seen(clock.millis()));
            return true;
        });
    }
}
