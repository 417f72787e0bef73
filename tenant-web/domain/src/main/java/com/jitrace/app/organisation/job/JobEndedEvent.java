package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.event.DomainEvent;

/** A job has finished or failed; {@code startedBy} is an account. */
public record JobEndedEvent(String job, String kind, String subject, boolean failed, String startedBy)
        implements DomainEvent {
    public static final String TYPE = "job.ended";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return job;
    }
}
