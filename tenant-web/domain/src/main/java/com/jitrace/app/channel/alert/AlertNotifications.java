package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.DiversionRoute;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notifies a brand's people of strong alerts, on their overview and by mail as each has chosen, and of medium ones in the daily mail. */
@ApplicationScoped
class AlertNotifications implements DomainEventListener {
    /** A leak at the printer turns hundreds of codes amber in one night; the list has them all. */
    static final int NOTIFIED_PER_HOUR_MAX = 10;

    private static final int IN_DAILY_MAIL_PER_HOUR_MAX = 50;

    private static final String KIND = "alert.raised";
    private static final Set<Role> READERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);

    private final Databases databases;
    private final NotificationCreator notificationCreator;
    private final Clock clock;
    private final AlertRepository alertRepository;
    private final NotificationRepository notificationRepository;

    @Inject
    AlertNotifications(
            Databases databases,
            NotificationCreator notificationCreator,
            Clock clock,
            AlertRepository alertRepository,
            NotificationRepository notificationRepository) {
        this.databases = databases;
        this.notificationCreator = notificationCreator;
        this.clock = clock;
        this.alertRepository = alertRepository;
        this.notificationRepository = notificationRepository;
    }

    @Override
    public String name() {
        return "alert-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(AlertRaisedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        AlertRaisedEvent raised = event.as(AlertRaisedEvent.class);
        if (raised.strength().equals(AlertStrength.STRONG.name())) {
            news(organisation, raised, KIND, NOTIFIED_PER_HOUR_MAX)
                    .ifPresent(news -> notificationCreator.roles(organisation, READERS, event, news));
        } else if (raised.strength().equals(AlertStrength.MEDIUM.name())) {
            news(organisation, raised, Notification.DAILY_ALERT, IN_DAILY_MAIL_PER_HOUR_MAX)
                    .ifPresent(news -> notificationCreator.rolesByMail(organisation, READERS, event, news));
        }
        return Result.DONE;
    }

    private Optional<NewNotification> news(OrganisationId brand, AlertRaisedEvent raised, String kind, int perHourMax) {
        return databases.inTransaction(
                brand,
                () -> alertRepository
                        .find(raised.alert())
                        .filter(alert -> alert.isOpen() && hasRoom(kind, perHourMax))
                        .map(alert -> news(kind, alert)));
    }

    private boolean hasRoom(String kind, int perHourMax) {
        long since = clock.millis() - Duration.ofHours(1).toMillis();
        return notificationRepository.countSources(kind, since) < perHourMax;
    }

    private static NewNotification news(String kind, Alert alert) {
        String names = Stream.of(alert.partnerName(), alert.productName())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(" · "));
        AlertFinding finding = alert.finding();
        String subject = finding.kind() + " " + (names.isEmpty() ? "#" + alert.id() : names);
        // a destination that is a whole region is named by its city with the most items
        String argument = finding.destination()
                .map(destination -> new DiversionRoute(
                                finding.territory(), finding.extent().places().getFirst())
                        .appendTo(subject))
                .orElse(subject);
        return new NewNotification(kind, argument, "/console/case.xhtml?id=" + alert.id());
    }
}
