package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A way into the organisation has stopped working, and an administrator can mend it.
 *
 * @param occasion the administrators are notified once for each
 */
public record AccessStoppedWorkingEvent(String kind, String argument, String link, String occasion)
        implements DomainEvent {
    public static final String TYPE = PRIVATE + "security.access-warning";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return SecretTokens.sha256(kind + " " + occasion);
    }
}
