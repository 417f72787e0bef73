package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The waypoints of transports, in the caller's transaction on their brand's database. */
@Dependent
class WaypointRepository {
    private final Session session;

    @Inject
    WaypointRepository(Session session) {
        this.session = session;
    }

    /** Those of a period, with the one before it and the one after it. */
    List<Waypoint> around(String transport, long from, long until) {
        return Stream.of(
                        where(transport, "taken_at < ? ORDER BY taken_at DESC LIMIT 1", from),
                        where(transport, "taken_at BETWEEN ? AND ?", from, until),
                        where(transport, "taken_at > ? ORDER BY taken_at LIMIT 1", until))
                .flatMap(List::stream)
                .toList();
    }

    /** About so many, spread over the way, and the last one and all jumps; the oldest first. */
    List<Waypoint> thinned(Transport of, int pointsMax) {
        return where(
                of.id(),
                "(MOD(number - 1, ?) = 0 OR taken_at = ? OR jump_km > 0) ORDER BY taken_at",
                Math.max(1, Math.ceilDiv(of.points(), pointsMax)),
                of.lastAt());
    }

    void insert(String transport, List<Waypoint> points) {
        Sql.insert(
                session,
                "INSERT INTO waypoint (transport_id, number, taken_at, stored_at, latitude, longitude, accuracy, source, party, jump_km)",
                points.stream()
                        .map(one -> List.of(
                                transport,
                                one.number(),
                                one.takenAt(),
                                one.storedAt(),
                                one.latitude(),
                                one.longitude(),
                                one.accuracy(),
                                one.source().name(),
                                one.party(),
                                one.jumpKm()))
                        .toList(),
                "");
    }

    /** Those whose number is above the first and up to the last, in the order of arrival. */
    List<Waypoint> numbered(String transport, int after, int last) {
        return where(transport, "number > ? AND number <= ? ORDER BY number", after, last);
    }

    List<Waypoint> inOrderOfArrival(String transport, int offset, int rowsMax) {
        return where(transport, "number > ? ORDER BY number LIMIT ?", offset, rowsMax);
    }

    private List<Waypoint> where(String transport, String rest, Object... values) {
        return Sql.of("SELECT * FROM waypoint WHERE transport_id = ? AND ?", transport, Sql.of(rest, values))
                .list(session, Waypoint.class);
    }
}
