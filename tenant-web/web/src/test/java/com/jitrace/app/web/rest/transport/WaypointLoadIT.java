package com.jitrace.app.web.rest.transport;

import static com.jitrace.app.web.rest.transport.TestTransport.APPLICATION;
import static com.jitrace.app.web.rest.transport.TestTransport.point;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Drivers send a point a minute, each in a request of its own, for the quarter of an hour between two notes. Counted is the processor time of this
 * process, with compiler and chain, and of the database. The drivers' own time is taken off.
 */
@Tag("benchmark")
class WaypointLoadIT {
    private static final int TRANSPORTS = TestSize.of("waypoints.transports", 1_000, 20);
    private static final int MINUTES = 15;
    private static final int WARM_UP_MINUTES = 1;
    private static final int PENDING_SHIPMENTS_MAX = 20;

    private final TestBrand brand = TestBrand.fresh("Fleet");

    @Test
    void aThousandShipmentsWithAPointAMinuteTakeATenthOfACore() throws IOException {
        List<TestTransport> transports = open();
        List<String> links =
                transports.stream().map(one -> one.link(brand.admin)).toList();
        send(links, 0, WARM_UP_MINUTES);

        Duration before = processorTime();
        Duration ofDrivers = send(links, WARM_UP_MINUTES, WARM_UP_MINUTES + MINUTES);
        TestTransport.anchor();
        Duration used = processorTime().minus(before).minus(ofDrivers);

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

    /** Returns the processor time of the drivers. */
    private static Duration send(List<String> links, int fromMinute, int untilMinute) throws IOException {
        URI address = TestTransport.drive(links.getFirst()).expect(200).http().uri();
        Duration ofDrivers = Duration.ZERO;
        for (int minute = fromMinute; minute < untilMinute; minute++) {
            APPLICATION.clock().move(Duration.ofMinutes(1));
            Body report = Body.of("points", List.of(point(48 + minute / 100.0, 11, 0)));
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (String link : links) {
                assertThat(post(address, report.and("link", link))).contains("\"stored\":1");
            }
            ofDrivers = ofDrivers.plusNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before);
            APPLICATION.upkeep();
            APPLICATION.settle();
        }
        return ofDrivers;
    }

    /** On this thread alone, unlike the usual client. */
    private static String post(URI address, Body report) throws IOException {
        URLConnection request = address.toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Content-Type", "application/json");
        request.setRequestProperty("Accept", "application/json");
        request.setDoOutput(true);
        request.getOutputStream().write(report.json().toString().getBytes(StandardCharsets.UTF_8));
        try (InputStream answer = request.getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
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
