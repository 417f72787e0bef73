package com.jitrace.app.restore;

import com.jitrace.app.organisation.event.DomainEvent;

/** The installation was restored; what was done between the two times, in milliseconds since 1970, may be missing. */
public record InstallationRestoredEvent(long backupAt, long restoredAt) implements DomainEvent {
    static final String TYPE = "installation.restored";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return Long.toString(restoredAt);
    }
}
