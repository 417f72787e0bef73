package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.spi.connector.Conversation;
import com.jitrace.spi.connector.PollConnector;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the polling of a route stands. Times are milliseconds since 1970.
 *
 * @param firstDay the route's setting; another one restarts the polling
 * @param offset the rows that this round has read
 * @param begunAt when this round read its first page
 * @param newest the latest change that this round has seen
 * @param cursor of the next page; absent for a connector that counts rows
 */
public record RoutePollCursor(
        String firstDay,
        long since,
        int offset,
        long begunAt,
        long newest,
        @Nullable String cursor) {
    /** A record's time is set before its transaction commits, so it can appear after a newer one. */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    static RoutePollCursor of(IntegrationRoute route, ZoneId zone) {
        String day = route.setting("since");
        return Optional.of(route.state().progress())
                .filter(json -> !json.isEmpty())
                .map(json -> IntegrationRouteJson.read(json, RoutePollCursor.class))
                .filter(stored -> stored.firstDay.equals(day))
                .orElseGet(() -> new RoutePollCursor(
                        day, LocalDate.parse(day).atStartOfDay(zone).toInstant().toEpochMilli(), 0, 0, 0, null));
    }

    RoutePollCursor after(PollConnector.PollPage page, long askedAt) {
        long begun = offset == 0 ? askedAt : begunAt;
        long seen = Math.max(newest, page.newestChange().toEpochMilli());
        if (page.more() && page.rows() > 0) {
            return new RoutePollCursor(
                    firstDay,
                    since,
                    offset + page.rows(),
                    begun,
                    seen,
                    page.cursor().isEmpty() ? null : page.cursor());
        }
        // a record on an early page may have changed while the round went on, so the next one does not start after this
        // one's beginning
        return new RoutePollCursor(
                firstDay, Math.max(since, Math.min(seen, begun) - OVERLAP.toMillis()), 0, 0, 0, null);
    }

    Conversation<PollConnector.PollPage> nextPage(PollConnector connector, Map<String, String> settings) {
        Instant from = Instant.ofEpochMilli(since);
        return cursor == null ? connector.poll(from, offset, settings) : connector.pollAfter(from, cursor, settings);
    }
}
