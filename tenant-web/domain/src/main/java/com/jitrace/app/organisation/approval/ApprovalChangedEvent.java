package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEvent;
import java.util.Set;

/** A request for approval was made or decided. Only who asked and who decides may see it. */
public record ApprovalChangedEvent(
        String request, ApprovalRequest.State state, String kind, String subject, String askedBy, Set<Role> deciders)
        implements DomainEvent {
    public static final String TYPE = PRIVATE + "approval.changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return request + " " + state;
    }
}
