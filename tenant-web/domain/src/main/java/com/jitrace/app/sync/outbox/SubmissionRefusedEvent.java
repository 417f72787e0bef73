package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.DomainEvent;

/** The chain refused a submission, or the brand declined to sign it; {@code decidedBy} is an account, or "" for the statement of an item's owner. */
public record SubmissionRefusedEvent(long submission, String subject, String reason, String decidedBy)
        implements DomainEvent {
    public static final String TYPE = "submission.refused";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return String.valueOf(submission);
    }
}
