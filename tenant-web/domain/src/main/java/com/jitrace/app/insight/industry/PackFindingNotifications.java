package com.jitrace.app.insight.industry;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Has business steps and thefts reviewed at once, and notifies the brand of each kind of finding at most once an hour. */
@ApplicationScoped
class PackFindingNotifications implements DomainEventListener {

    private final PackFindingCollectionTask packFindingCollectionTask;
    private final NotificationCreator notificationCreator;

    @Inject
    PackFindingNotifications(
            PackFindingCollectionTask packFindingCollectionTask, NotificationCreator notificationCreator) {
        this.packFindingCollectionTask = packFindingCollectionTask;
        this.notificationCreator = notificationCreator;
    }

    @Override
    public String name() {
        return "pack-findings";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.observe", "entry.stolen", StepFlaggedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (event.type().equals(StepFlaggedEvent.TYPE)) {
            StepFlaggedEvent flagged = event.as(StepFlaggedEvent.class);
            String batch = flagged.goods().substring(0, flagged.goods().indexOf('/'));
            notificationCreator.send(
                    organisation,
                    event,
                    NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER)
                            .get(StepFlaggedEvent.TYPE, batch, "/console/findings.xhtml")
                            .onceAnHour(flagged.pack() + " " + flagged.code() + " "));
        } else {
            packFindingCollectionTask.run(organisation);
        }
        return Result.DONE;
    }
}
