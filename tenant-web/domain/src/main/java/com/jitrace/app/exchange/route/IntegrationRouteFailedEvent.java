package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.event.DomainEvent;
import java.util.List;

/**
 * A route needs a person.
 *
 * @param document the name of the file, delivery or order, or "" when the route itself fails
 * @param faults their codes
 */
public record IntegrationRouteFailedEvent(String id, String route, String name, String document, List<String> faults)
        implements DomainEvent {
    public static final String TYPE = "exchange.failed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
