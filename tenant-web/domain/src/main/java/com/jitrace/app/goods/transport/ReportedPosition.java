package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Gcj02Conversion;
import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import java.time.Duration;
import java.util.Optional;

/**
 * A position as a device reports it: degrees of WGS 84, metres, and milliseconds since 1970.
 *
 * @param unreadable why the point could not be read; it is then refused like any bad point, and the others of its report are stored
 */
public record ReportedPosition(
        double latitude, double longitude, double accuracy, long at, Optional<LocalisableMessage> unreadable) {
    private static final int ACCURACY_METRES_MAX = 10_000;
    private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

    /** A shipment is often recorded after the lorry has left. */
    private static final Duration BEFORE_SHIPMENT_MAX = Duration.ofHours(12);

    public ReportedPosition(double latitude, double longitude, double accuracy, long at) {
        this(latitude, longitude, accuracy, at, Optional.empty());
    }

    public static ReportedPosition unreadable(String textKey) {
        return new ReportedPosition(0, 0, 0, Long.MAX_VALUE, Optional.of(LocalisableMessage.of(textKey)));
    }

    /** This position, if its degrees are those of the named system: WGS 84, also for "", or GCJ-02. */
    public ReportedPosition inDatum(String datum) {
        return switch (SpellingNormaliser.fold(datum)) {
            case "", "wgs84" -> this;
            case "gcj02" -> {
                Cities.Point point = Gcj02Conversion.toWgs84(new Cities.Point(latitude, longitude));
                yield new ReportedPosition(point.latitude(), point.longitude(), accuracy, at, unreadable);
            }
            default -> unreadable("waypoint.datum");
        };
    }

    Optional<LocalisableMessage> fault(Transport transport, long now) {
        if (unreadable.isPresent()) {
            return unreadable;
        } else if (!(Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180)) {
            return Optional.of(LocalisableMessage.of("waypoint.range"));
        } else if (latitude == 0 && longitude == 0) {
            return Optional.of(LocalisableMessage.of("waypoint.no-fix"));
        } else if (!(accuracy >= 0 && accuracy <= ACCURACY_METRES_MAX)) {
            return Optional.of(LocalisableMessage.of("waypoint.accuracy", ACCURACY_METRES_MAX));
        } else if (at > now + AHEAD_MAX.toMillis()) {
            return Optional.of(LocalisableMessage.of("waypoint.future"));
        } else if (at < transport.shippedAt() - BEFORE_SHIPMENT_MAX.toMillis()) {
            return Optional.of(LocalisableMessage.of("waypoint.early"));
        }
        return at > transport.endsAt() || now > transport.endsAt() + Transport.LATE_POINTS_WITHIN.toMillis()
                ? Optional.of(LocalisableMessage.of("transport.ended"))
                : Optional.empty();
    }

    ImplausibleTravel.Fix fix() {
        return new ImplausibleTravel.Fix(new Cities.Point(latitude, longitude), (int) Math.ceil(accuracy), at);
    }
}
