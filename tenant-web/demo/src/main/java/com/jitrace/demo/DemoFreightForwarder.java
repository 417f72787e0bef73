package com.jitrace.demo;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.goods.transport.ForwarderDetails;
import com.jitrace.app.goods.transport.ReportedPosition;
import com.jitrace.app.goods.transport.TransportService;
import com.jitrace.app.goods.transport.Waypoint;
import com.jitrace.app.goods.transport.WaypointService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Carries the signed-in user's shipments for the demo. */
@ApplicationScoped
class DemoFreightForwarder {
    private static final Duration BETWEEN_POINTS = Duration.ofMinutes(40);

    /** From Leipzig to Dresden. */
    private static final List<Cities.Point> WAY =
            List.of(new Cities.Point(51.34, 12.37), new Cities.Point(51.16, 13.12), new Cities.Point(51.05, 13.74));

    private final TransportService transportService;
    private final WaypointService waypointService;
    private final Clock clock;

    @Inject
    DemoFreightForwarder(TransportService transportService, WaypointService waypointService, Clock clock) {
        this.transportService = transportService;
        this.waypointService = waypointService;
        this.clock = clock;
    }

    /** Records the way of all open shipments; false while there is none. */
    boolean carry() {
        SaveResult outcome = transportService.open(
                any -> true, new ForwarderDetails(PartyId.NONE, "Example Freight", "EF-20417", false));
        if (!(outcome instanceof SaveResult.Stored opened)) {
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
                .allMatch(id -> waypointService
                        .add(id, positions, Waypoint.WaypointSource.REST)
                        .isPresent());
    }
}
