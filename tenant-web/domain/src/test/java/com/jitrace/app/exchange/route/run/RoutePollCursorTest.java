package com.jitrace.app.exchange.route.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.spi.connector.PollConnector;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoutePollCursorTest {
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final RoutePollCursor FIRST = new RoutePollCursor("1970-01-01", 0, 0, 0, 0, null);

    private static PollConnector.PollPage page(long newestMinute, boolean more) {
        return new PollConnector.PollPage(List.of(), 20, Instant.ofEpochMilli(newestMinute * MINUTE), more);
    }

    @Test
    void theNextRoundOverlapsTheNewestChangeEvenIfTheOtherClockIsLate() {
        assertThat(FIRST.after(page(60, false), 600 * MINUTE).since()).isEqualTo(50 * MINUTE);
    }

    @Test
    void whatChangedDuringALongRoundIsAskedForAgain() {
        RoutePollCursor halfway = FIRST.after(page(60, true), 100 * MINUTE);
        assertThat(halfway.since()).isZero();
        assertThat(halfway.after(page(900, false), 901 * MINUTE))
                .isEqualTo(new RoutePollCursor("1970-01-01", 90 * MINUTE, 0, 0, 0, null));
    }

    @Test
    void theFirstDayBeginsInTheOrganisationsZone() {
        IntegrationRoute route = new IntegrationRoute(
                "id",
                "ERP",
                "tryton",
                RouteTransportKind.HTTP,
                Map.of("since", "2027-01-08"),
                "",
                new AccessGrantor("", 0, ""),
                5,
                new IntegrationRoute.RunState(false, "", 0, 0, 0, 0, List.of()));

        assertThat(Instant.ofEpochMilli(
                        RoutePollCursor.of(route, ZoneId.of("Asia/Shanghai")).since()))
                .isEqualTo("2027-01-07T16:00:00Z");
    }

    @Test
    void aRoundNeverStartsBeforeTheFirstDay() {
        assertThat(FIRST.after(page(1, false), MINUTE)).isEqualTo(FIRST);
    }
}
