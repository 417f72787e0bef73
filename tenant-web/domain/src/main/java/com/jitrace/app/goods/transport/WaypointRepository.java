package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The waypoints of one transport, in the caller's transaction on its brand's database. */
record WaypointRepository(Session session, String transport) {
    List<Waypoint> where(String rest, Object... values) {
        return Sql.of("SELECT * FROM waypoint WHERE transport_id = ? AND ?", transport, Sql.of(rest, values))
                .list(session, Waypoint.class);
    }

    /** Those of a period, with the one before it and the one after it. */
    List<Waypoint> around(long from, long until) {
        return Stream.of(
                        where("taken_at < ? ORDER BY taken_at DESC LIMIT 1", from),
                        where("taken_at BETWEEN ? AND ?", from, until),
                        where("taken_at > ? ORDER BY taken_at LIMIT 1", until))
                .flatMap(List::stream)
                .toList();
    }

    /** About so many, spread over the way, and the last one and all jumps; the oldest first. */
    List<Waypoint> thinned(Transport of, int pointsMax) {
        return where(
                "(MOD(number - 1, ?) = 0 OR taken_at = ? OR jump_km > 0) ORDER BY taken_at",
                Math.max(1, Math.ceilDiv(of.points(), pointsMax)),
                of.lastAt());
    }

    void insert(List<Waypoint> points) {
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

    /** Holds what each {@link WaypointRepository} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final Session session;

        @Inject
        Factory(Session session) {
            this.session = session;
        }

        WaypointRepository create(String transport) {
            return new WaypointRepository(session, transport);
        }
    }
}
