package com.jitrace.app.start.demo;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.goods.transport.AddingWaypoints;
import com.jitrace.app.goods.transport.ArrangingTransports;
import com.jitrace.app.goods.transport.Forwarding;
import com.jitrace.app.goods.transport.ReportedPosition;
import com.jitrace.app.goods.transport.Waypoint;
import com.jitrace.app.table.ListOutcome;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Carries the signed-in user's shipments for the demo. */
@ApplicationScoped
class DemoForwarder {
    private static final Duration BETWEEN_POINTS = Duration.ofMinutes(40);

    /** From Leipzig to Dresden. */
    private static final List<Cities.Point> WAY =
            List.of(new Cities.Point(51.34, 12.37), new Cities.Point(51.16, 13.12), new Cities.Point(51.05, 13.74));

    private final ArrangingTransports transports;
    private final AddingWaypoints waypoints;
    private final Clock clock;

    @Inject
    DemoForwarder(ArrangingTransports transports, AddingWaypoints waypoints, Clock clock) {
        this.transports = transports;
        this.waypoints = waypoints;
        this.clock = clock;
    }

    /** Records the way of all open shipments; false while there is none. */
    boolean carry() {
        ListOutcome outcome = transports.open(any -> true, new Forwarding("", "Example Freight", "EF-20417", false));
        if (!(outcome instanceof ListOutcome.Stored opened)) {
            return false;
        }
        List<ReportedPosition> positions = IntStream.range(0, WAY.size())
                .mapToObj(at -> new ReportedPosition(
                        WAY.get(at).latitude(),
                        WAY.get(at).longitude(),
                        20,
                        clock.millis() - (WAY.size() - at) * BETWEEN_POINTS.toMillis()))
                .toList();
        return opened.ids().stream()
                .allMatch(id -> waypoints
                        .add(id, positions, Waypoint.WaypointSource.REST)
                        .isPresent());
    }
}
