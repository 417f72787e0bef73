package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.HeldDecisions;
import com.jitrace.app.sync.outbox.SubmissionHeld;
import com.jitrace.chain.entry.OwnKeyChange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Set;

/** Tells a brand's administrators what waits for their key, and each change of it that the chain certifies, whoever made it. */
@ApplicationScoped
class OwnKeyNotifications implements Subscriber {
    static final String CHANGED = "entry." + OwnKeyChange.TYPE;
    private static final String LOST = "entry." + OwnKeyChange.LOST_TYPE;

    /** Requests that follow each other so closely, as those of a file of partners do, share a notification. */
    private static final Duration SERIES_GAP = Duration.ofMinutes(1);

    private final Databases databases;
    private final HeldDecisions held;
    private final Notifying notifying;

    @Inject
    OwnKeyNotifications(Databases databases, HeldDecisions held, Notifying notifying) {
        this.databases = databases;
        this.held = held;
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "own-key-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(SubmissionHeld.TYPE, CHANGED, LOST);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (!event.type().equals(SubmissionHeld.TYPE)) {
            tell(organisation, event, event.type().equals(LOST) ? "ownkey.lost" : "ownkey.changed");
        } else if (beginsSeries(organisation, event.as(SubmissionHeld.class))) {
            tell(organisation, event, "ownkey.waiting");
        }
        return Result.DONE;
    }

    private boolean beginsSeries(OrganisationId organisation, SubmissionHeld request) {
        return !databases.read(
                organisation,
                session -> held.anyBefore(session, request.submission(), request.heldAt() - SERIES_GAP.toMillis()));
    }

    private void tell(OrganisationId organisation, StoredEvent event, String kind) {
        notifying.roles(
                organisation, Set.of(Role.BRAND_ADMIN), event, new NewNotification(kind, "", "/console/ownkey.xhtml"));
    }
}
