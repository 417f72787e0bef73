package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.text.Sentence;
import java.time.Duration;
import java.util.Optional;

/** A position as a device reports it: degrees of WGS 84, metres, and milliseconds since 1970. */
public record ReportedPosition(double latitude, double longitude, double accuracy, long at) {
    private static final int ACCURACY_METRES_MAX = 10_000;
    private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

    /** A shipment is often recorded after the lorry has left. */
    private static final Duration BEFORE_SHIPMENT_MAX = Duration.ofHours(12);

    Optional<Sentence> fault(Transport transport, long now) {
        if (!(Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180)) {
            return Optional.of(Sentence.of("waypoint.range"));
        } else if (latitude == 0 && longitude == 0) {
            return Optional.of(Sentence.of("waypoint.no-fix"));
        } else if (!(accuracy >= 0 && accuracy <= ACCURACY_METRES_MAX)) {
            return Optional.of(Sentence.of("waypoint.accuracy", ACCURACY_METRES_MAX));
        } else if (at > now + AHEAD_MAX.toMillis()) {
            return Optional.of(Sentence.of("waypoint.future"));
        } else if (at < transport.shippedAt() - BEFORE_SHIPMENT_MAX.toMillis()) {
            return Optional.of(Sentence.of("waypoint.early"));
        }
        return at > transport.endsAt() || now > transport.endsAt() + Transport.LATE_POINTS_WITHIN.toMillis()
                ? Optional.of(Sentence.of("transport.ended"))
                : Optional.empty();
    }

    ImplausibleTravel.Fix fix() {
        return new ImplausibleTravel.Fix(new Cities.Point(latitude, longitude), (int) Math.ceil(accuracy), at);
    }
}
