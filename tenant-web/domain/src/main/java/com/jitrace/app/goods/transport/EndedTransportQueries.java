package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.NearestTownFinder;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** What anybody may learn of a transport: the city of its last position, and only after its end, so that nobody can follow a lorry. */
@Dependent
public class EndedTransportQueries {
    private static final QueryCache.Query<Boolean> ANY_POSITION = new QueryCache.Query<>("waypoint");

    private final Session session;
    private final QueryCache cache;

    @Inject
    EndedTransportQueries(Session session, QueryCache cache) {
        this.cache = cache;
        this.session = session;
    }

    /** @param takenAt in milliseconds since 1970 */
    public record LastPosition(String city, long takenAt) {}

    record Row(int latitude, int longitude, long takenAt) {}

    /**
     * The last plausible position among the item's ended transports; empty if no town is near it.
     *
     * @param shipments the log indices of the entries that shipped the item
     */
    public Optional<LastPosition> lastPosition(BatchRef ref, int index, List<Long> shipments, long now) {
        if (shipments.isEmpty()
                || !cache.get(
                        ANY_POSITION,
                        List.of(),
                        () -> Sql.of("SELECT EXISTS (SELECT 1 FROM waypoint)").number(session) == 1)) {
            return Optional.empty();
        }
        return Sql.of("""
                        SELECT w.latitude, w.longitude, w.taken_at
                        FROM transport_item i
                        JOIN transport t ON t.id = i.transport_id
                        JOIN waypoint w ON w.transport_id = t.id
                        WHERE i.leaf_index IN (?) AND i.ref = ? AND ? BETWEEN i.first_index AND i.last_index
                          AND t.ends_at <= ? AND w.jump_km = 0
                        ORDER BY w.taken_at DESC LIMIT 1""", shipments, ref, index, now).list(session, Row.class).stream()
                .findFirst()
                .flatMap(row -> {
                    Cities.Point point = Waypoint.point(row.latitude(), row.longitude());
                    return NearestTownFinder.near(point.latitude(), point.longitude()).stream()
                            .findFirst()
                            .map(city -> new LastPosition(city, row.takenAt()));
                });
    }
}
