package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A validator, the whole chain or a web node has failed, or that fault has ended. It is published in the operators' databases.
 *
 * @param kind of the notification
 * @param subject the name of the validator or web node; "" for the chain
 */
public record OperatorAlertEvent(String key, String kind, String subject, boolean fault) implements DomainEvent {
    static final String TYPE = PRIVATE + "operator.alert";

    @Override
    public String type() {
        return TYPE;
    }
}
