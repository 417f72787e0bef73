package com.jitrace.app.web.rest.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.measurement.WrittenQuantity;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.rest.TestGate;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The same random values, in all spellings and units, are stored as the same quantities by each request and file that takes them. */
class MeasuredValueDoorsIT {
    private static final long SEED = 20_270_109;
    private static final int ITEMS = 6;
    private static final List<String> KINDS = WrittenQuantity.KINDS;
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Every door");
    private static final TestPartner MAKER = BRAND.newPartner("Maker");

    /** By item, and then by kind. */
    private static final List<List<WrittenQuantity>> VALUES = values();

    private enum UnitPlace {
        CELL,
        HEADER,
        COLUMN
    }

    private static List<List<WrittenQuantity>> values() {
        Random random = new Random(SEED);
        return IntStream.range(0, ITEMS)
                .mapToObj(item -> KINDS.stream()
                        .map(kind -> WrittenQuantity.of(random, kind, random.nextInt(1, 3), item % 2 == 0))
                        .toList())
                .toList();
    }

    @BeforeAll
    static void publishTheStep() {
        String fields = join(",", kind -> """
                {"id":"q%d","type":"number","label":"q%d","unit":"%s"}""".formatted(kind, kind, unit(kind)));
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,"steps":[{"id":"probe","label":"Probe","fields":[%s]}],"page":[%s]}""".formatted(
                        fields, join(",", kind -> "\"last.probe.q" + kind + "\"")));
    }

    @Test
    void stepsByRequestAndByFile() {
        Batch items = BRAND.released(BRAND.product("Pump"), 2 * ITEMS);
        for (int item = 0; item < ITEMS; item++) {
            Map<String, String> attributes = new HashMap<>();
            for (int kind = 0; kind < KINDS.size(); kind++) {
                attributes.put("x.q" + kind, VALUES.get(item).get(kind).withUnit());
            }
            BRAND.user.record(
                    "steps", Body.codes(items.code(item)).and("step", "x.probe").and("attributes", attributes));
            Reply preview = BRAND.user
                    .csv("imports?act=step", file("code", items.code(ITEMS + item), item))
                    .expect(201);
            assertThat(preview.rows("faults")).isEmpty();
            BRAND.user.record("imports/" + preview.object().getString("id") + "/commits", Body.EMPTY);
        }
        for (int item = 0; item < 2 * ITEMS; item++) {
            assertStored(item, Reply.rows(items.verdict(item), "facts"), "last.probe.q");
        }
    }

    @Test
    void partRecordsByRequestAndByFileAndTheGate() {
        TestSupply supply = TestSupply.drawn(BRAND, MAKER, 2 * ITEMS);
        Batch parts = supply.parts();
        specify(parts.product());
        for (int item = 0; item < ITEMS; item++) {
            MAKER.supplier.record(
                    "partrecords",
                    Body.of("code", parts.code(item))
                            .and("values", request(item))
                            .and("withDeviations", true)
                            .in(TestPartner.REGION));
            Reply preview = MAKER.supplier
                    .csv("partrecords/imports", file("code", parts.code(ITEMS + item), item))
                    .expect(201);
            MAKER.supplier
                    .post(
                            "partrecords/imports/" + preview.object().getString("id") + "/commits",
                            Body.of("withDeviations", true).in(TestPartner.REGION))
                    .expect(202);
        }
        APPLICATION.settleAndPublish();
        MAKER.delivers(parts.all());
        APPLICATION.settleAndPublish();
        String scans = "gates/" + TestGate.open(BRAND, parts.product()).id() + "/scans";
        for (int item = 0; item < 2 * ITEMS; item++) {
            assertStored(item, record(parts.ref(), item), "q");
            BRAND.clerk
                    .post(scans, Body.of("code", parts.code(item)).and("measured", request(item % ITEMS)))
                    .expect(200);
            String measured = BRAND.clerk.list(scans).getFirst().getString("measured");
            assertStored(
                    item,
                    Json.createReader(new StringReader(measured)).readArray().getValuesAs(JsonObject.class),
                    "q");
        }
    }

    @Test
    void suppliersSheets() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        specify(foundry.part());
        for (int item = 0; item < ITEMS; item++) {
            String batch = foundry.send(file("serial", "S" + item, item))
                    .expect(200)
                    .object()
                    .getJsonArray("ids")
                    .getString(0);
            APPLICATION.settleAndPublish();
            assertStored(item, record(batch, 0), "q");
        }
    }

    private static void specify(String part) {
        List<Body> characteristics = IntStream.range(0, KINDS.size())
                .mapToObj(kind -> Body.of("name", "q" + kind)
                        .and("nominal", "0")
                        .and("lower", "-1000")
                        .and("unit", unit(kind)))
                .toList();
        BRAND.admin
                .post("parts/" + part, Body.of("tracing", "PIECE").and("characteristics", characteristics))
                .expect(200);
        APPLICATION.settleAndPublish();
    }

    private static List<JsonObject> record(String batch, int index) {
        return Reply.rows(BRAND.admin.list("partrecords/" + batch + "/" + index).getFirst(), "values");
    }

    private static List<Body> request(int item) {
        List<Body> values = new ArrayList<>();
        for (WrittenQuantity value : VALUES.get(item)) {
            Body named = Body.of("name", "q" + values.size());
            values.add(
                    item < ITEMS / 2
                            ? named.and("value", value.withUnit())
                            : named.and("value", value.number()).and("unit", value.unit()));
        }
        return values;
    }

    private static String file(String keyHeader, String key, int item) {
        UnitPlace place = UnitPlace.values()[item % UnitPlace.values().length];
        List<WrittenQuantity> row = VALUES.get(item);
        String header = join(";", kind -> switch (place) {
            case CELL -> "q" + kind;
            case HEADER -> "q" + kind + " (" + row.get(kind).unit() + ")";
            case COLUMN -> "q" + kind + ";Unit";
        });
        String cells = join(";", kind -> switch (place) {
            case CELL -> row.get(kind).withUnit();
            case HEADER -> row.get(kind).number();
            case COLUMN -> row.get(kind).number() + ";" + row.get(kind).unit();
        });
        return keyHeader + ";" + header + "\n" + key + ";" + cells;
    }

    private static void assertStored(int item, List<JsonObject> stored, String prefix) {
        Map<String, String> byName =
                stored.stream().collect(Collectors.toMap(one -> one.getString("name"), one -> one.getString("value")));
        for (int kind = 0; kind < KINDS.size(); kind++) {
            VALUES.get(item % ITEMS).get(kind).assertIs(byName.getOrDefault(prefix + kind, "missing"), "item " + item);
        }
    }

    private static String unit(int kind) {
        return WrittenQuantity.unitOf(KINDS.get(kind));
    }

    private static String join(String separator, IntFunction<String> ofKind) {
        return IntStream.range(0, KINDS.size()).mapToObj(ofKind).collect(Collectors.joining(separator));
    }
}
