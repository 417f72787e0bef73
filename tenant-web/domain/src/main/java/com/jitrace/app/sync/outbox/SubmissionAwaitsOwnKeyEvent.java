package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.DomainEvent;

/** A submission waits for the signature of the brand's own key. That happens again if its signature has expired or the key has changed. */
public record SubmissionAwaitsOwnKeyEvent(long submission, String subject, long heldAt) implements DomainEvent {
    public static final String TYPE = "submission.held";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return submission + ":" + heldAt;
    }
}
