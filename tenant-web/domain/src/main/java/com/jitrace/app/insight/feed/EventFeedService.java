package com.jitrace.app.insight.feed;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.event.StoredEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Reads the event log of the signed-in user's organisation. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class EventFeedService {
    private final EventLog eventLog;
    private final CurrentUser user;

    @Inject
    EventFeedService(EventLog eventLog, CurrentUser user) {
        this.eventLog = eventLog;
        this.user = user;
    }

    /** The events after this number, oldest first; of all types if none is named. */
    public List<StoredEvent> list(long number, Set<String> types, int rowsMax) {
        return eventLog.after(user.required().organisation(), number, types, rowsMax);
    }
}
