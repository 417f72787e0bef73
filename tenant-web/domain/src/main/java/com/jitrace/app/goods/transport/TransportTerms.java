package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.upkeep.ControlTerm;
import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Erases positions and their salts after a year, because they also tell where a driver was. A transport is older than its other rows, so it goes first. */
@ApplicationScoped
class TransportTerms {
    private static final Duration KEPT = Duration.ofDays(365);

    @Produces
    Term transports() {
        return new Term("transport", List.of("id"), "created_at", "TRUE", KEPT);
    }

    @Produces
    Term waypoints() {
        return new Term("waypoint", List.of("transport_id", "number"), "stored_at", "TRUE", KEPT);
    }

    @Produces
    Term legs() {
        return new Term("transport_leg", List.of("transport_id", "last_number"), "created_at", "TRUE", KEPT);
    }

    @Produces
    Term notes() {
        return new Term("transport_note", List.of("hash"), "due_at", "TRUE", KEPT);
    }

    @Produces
    ControlTerm brands() {
        return new ControlTerm(new Term("transport_brand", List.of("id"), "changed_at", "TRUE", KEPT));
    }
}
