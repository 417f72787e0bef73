package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.eventsOf;
import static com.jitrace.app.web.epcis.TestEpcis.newSscc;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.ReferenceWork;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The speed of a large capture, and of queries over a million events, in the process. */
@Tag("benchmark")
class EpcisLoadIT {
    private static final int EVENTS = 10_000;
    private static final int PORTIONS = Integer.getInteger("jitrace.load.stored", 1_000_000) / EVENTS;
    private static final Instant FIRST = Instant.parse("2020-01-01T00:00:00Z");
    private final TestBrand brand = TestBrand.fresh("Loaded");
    private final TestEpcis maker = new TestEpcis(brand.admin);

    @Test
    void tenThousandEventsAreFinalInTime() {
        long millis = 0;
        for (int run = 1; run <= 6; run++) {
            String document = production();
            long start = System.nanoTime();
            assertThat(maker.captured(document).getInt("moved")).isEqualTo(EVENTS);
            millis = (System.nanoTime() - start) / 1_000_000;
            System.out.println("EPCIS: capture " + run + " of 10,000 events final after " + millis + " ms");
        }
        ReferenceWork.atMost("the last capture", (double) millis, 100);
    }

    /** 9,800 items are commissioned one by one, packed into 100 cases and shipped. */
    private String production() {
        Batch tea = brand.issued(brand.product("Tea"), 9_800);
        List<JsonObject> events = new ArrayList<>();
        for (int first = 0; first < 9_800; first += 98) {
            String box = newSscc();
            String[] items = IntStream.range(first, first + 98)
                    .mapToObj(index -> epc(tea, index))
                    .toArray(String[]::new);
            Stream.of(items)
                    .forEach(item -> events.add(step("commissioning", item).build()));
            events.add(aggregation("ADD", box, items).build());
            events.add(
                    shipping(EpcisEvent.PARTY_URN + brand.partner().party, box).build());
        }
        return document(events);
    }

    @Test
    void aQueryOverAMillionEventsIsAnsweredInTime() {
        for (int portion = 0; portion < PORTIONS; portion++) {
            List<EpcisEventRepository.NewEvent> some = IntStream.range(portion * EVENTS, (portion + 1) * EVENTS)
                    .mapToObj(EpcisLoadIT::numbered)
                    .toList();
            APPLICATION
                    .the(Databases.class)
                    .inTransaction(
                            brand.organisation.id(),
                            () -> TestApplication.running()
                                    .the(EpcisEventRepository.class)
                                    .append(some, APPLICATION.clock().millis()));
        }
        Map<String, Long> slowest = new TreeMap<>();
        for (String query : List.of(
                "perPage=100",
                "MATCH_epc=urn:epc:id:sgtin:0614141.107346.47777",
                "MATCH_epc=urn:epc:idpat:sgtin:0614141.107346.*",
                "EQ_bizStep=loading",
                "EQ_bizStep=loading%7Cstoring&orderBy=eventTime",
                "EQ_bizStep=loading&GE_eventTime=" + FIRST.plusSeconds(PORTIONS * 7_000L),
                "EQ_bizStep=storing&EQ_readPoint=urn:example:gate:7&orderBy=eventTime",
                "EQ_eventID=urn:example:49000",
                "EQ_action=OBSERVE&orderBy=recordTime",
                "EQ_action=DELETE",
                "EQ_bizStep=loading&EQ_readPoint=urn:example:yard")) {
            for (int run = -3; run < 10; run++) {
                long start = System.nanoTime();
                Reply page = brand.admin.get("/epcis/events?" + query).expect(200);
                slowest.merge(query, run < 0 ? 0 : (System.nanoTime() - start) / 1_000_000, Math::max);
                assertThat(eventsOf(page.object()).isEmpty())
                        .as(query)
                        .isEqualTo(query.endsWith("DELETE") || query.endsWith("yard"));
            }
        }
        slowest.forEach(
                (query, millis) -> System.out.println("EPCIS: slowest of 10 first pages " + millis + " ms: " + query));
        ReferenceWork.atMost("the slowest query", (double) Collections.max(slowest.values()), 2);
    }

    private static EpcisEventRepository.NewEvent numbered(int number) {
        JsonObject event = at(
                        number % 10 == 1 ? "urn:example:yard" : "urn:example:gate:" + number % 200,
                        step(number % 10 == 0 ? "loading" : "storing", "urn:epc:id:sgtin:0614141.107346." + number))
                .add("eventID", "urn:example:" + number)
                .add("eventTime", FIRST.plusSeconds(number).toString())
                .build();
        return new EpcisEventRepository.NewEvent(ValidatedEpcisEvent.of(event.toString(), new EpcisEvent(event)), 0);
    }
}
