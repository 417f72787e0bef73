package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A validator or the whole chain has stopped signing, or that fault has ended. It is published in the operators' databases.
 *
 * @param kind of the notification
 * @param validator its name; "" for the chain
 */
public record ValidatorAlertEvent(String key, String kind, String validator, boolean fault) implements DomainEvent {
    static final String TYPE = PRIVATE + "validator.alert";

    @Override
    public String type() {
        return TYPE;
    }
}
