package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.OrganisationId;

/** Hears that an organisation has new events, for readers that keep a cursor of their own. Unlike a {@link DomainEventListener} it costs no statement. */
public interface EventWatcher {
    /** Called after the commit on the publisher's thread and web node, so it must only wake another thread. */
    void published(OrganisationId organisation);
}
