package com.jitrace.app.web.rest.transport;

import static com.jitrace.app.web.rest.transport.TestTransport.APPLICATION;
import static com.jitrace.app.web.rest.transport.TestTransport.drive;
import static com.jitrace.app.web.rest.transport.TestTransport.point;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Drivers send a point a minute, each in a request of its own, for five minutes of the test's clock; then all are anchored. Counted is the processor time
 * of this process, with clients, compiler and chain, and of the database.
 */
@Tag("benchmark")
class WaypointLoadIT {
    private static final int TRANSPORTS = TestSize.of("waypoints.transports", 1_000, 20);
    private static final int MINUTES = 5;
    private static final int WARM_UP_MINUTES = 1;
    private static final int PENDING_SHIPMENTS_MAX = 20;

    private final TestBrand brand = TestBrand.fresh("Fleet");

    @Test
    void aThousandShipmentsWithAPointAMinuteTakeATenthOfACore() {
        List<TestTransport> transports = open();
        List<String> links =
                transports.stream().map(one -> one.link(brand.admin)).toList();
        send(links, 0, WARM_UP_MINUTES);

        Duration before = processorTime();
        send(links, WARM_UP_MINUTES, WARM_UP_MINUTES + MINUTES);
        TestTransport.anchor();
        Duration used = processorTime().minus(before);

        assertThat(brand.admin.list(transports.getLast().path() + "/waypoints"))
                .hasSize(WARM_UP_MINUTES + MINUTES)
                .allMatch(one -> one.getBoolean("certified"));
        Ratio.atMost(
                "processor seconds to the seconds in which " + TRANSPORTS + " drivers report",
                used.toMillis() / 1000.0,
                MINUTES * 60,
                0.1);
    }

    private List<TestTransport> open() {
        Batch goods = brand.released(brand.product("Motor"), TRANSPORTS);
        List<TestTransport> all = new ArrayList<>();
        for (int index = 0; index < TRANSPORTS; index++) {
            APPLICATION.clock().move(Duration.ofMinutes(1));
            brand.admin
                    .post("shipments", goods.items(index, index).and("to", brand.partner().party))
                    .expect(202);
            if ((index + 1) % PENDING_SHIPMENTS_MAX == 0) {
                APPLICATION.settle();
                brand.admin
                        .list("transports/shipments")
                        .forEach(one -> all.add(new TestTransport(
                                goods,
                                brand.admin
                                        .post("transports", Body.of("shipments", List.of(one.getInt("id"))))
                                        .expect(200)
                                        .object()
                                        .getJsonArray("ids")
                                        .getString(0))));
            }
        }
        assertThat(all).hasSize(TRANSPORTS);
        return all;
    }

    private static void send(List<String> links, int fromMinute, int untilMinute) {
        for (int minute = fromMinute; minute < untilMinute; minute++) {
            APPLICATION.clock().move(Duration.ofMinutes(1));
            Body position = point(48 + minute / 100.0, 11, 0);
            links.forEach(link -> assertThat(drive(link, position).text()).contains("\"stored\":1"));
            APPLICATION.upkeep();
            APPLICATION.settle();
        }
    }

    private static Duration processorTime() {
        assertThat(ProcessHandle.current().descendants())
                .as("the embedded database")
                .isNotEmpty();
        return Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
