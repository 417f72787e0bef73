package com.jitrace.app.web.rest;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;

/** A part number of a brand, with codes that its supplier drew. */
public record TestSupply(TestBrand brand, TestPartner maker, Batch parts) {
    private static final Body LENGTH = Body.of("name", "length")
            .and("nominal", "10")
            .and("lower", "-0.1")
            .and("upper", "0.1")
            .and("unit", "mm");

    /** The part has a length of 10 ± 0.1 mm, and a finish that need not be measured. */
    public static TestSupply drawn(TestBrand brand, TestPartner maker, int count) {
        String product = brand.product("Shaft");
        Body finish = Body.of("name", "finish").and("words", "matt").and("required", false);
        brand.admin
                .post("parts/" + product, Body.of("tracing", "PIECE").and("characteristics", List.of(LENGTH, finish)))
                .expect(200);
        maker.authorise(
                TestPartner.scope("commission", "ship", "receive", "pack").and("products", List.of(product)));
        return drawn(brand, maker, product, count);
    }

    /** For a part number that the maker is authorised for. */
    static TestSupply drawn(TestBrand brand, TestPartner maker, String product, int count) {
        Body supply = Body.of("party", maker.party).and("product", product);
        brand.admin
                .post("allotments", supply.and("codes", Math.max(100, count)))
                .expect(200);
        String ref = maker.supplier
                .post("supplies/draws", supply.and("count", count))
                .expect(202)
                .object()
                .getString("ref");
        TestApplication.running().settleAndPublish();
        List<String[]> rows = maker.supplier
                .post("supplies/draws/" + ref + "/lists", Body.EMPTY)
                .expect(200)
                .text()
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1))
                .toList();
        return new TestSupply(
                brand,
                maker,
                new Batch(
                        ref,
                        product,
                        rows.getFirst()[1],
                        rows.stream().map(row -> row[2]).toList()));
    }

    /** A request that registers a part within its tolerance. */
    public Body record(int index, String serial) {
        Body value = Body.of("name", "length").and("value", "10").and("unit", "mm");
        return Body.of("code", parts.code(index))
                .and("serial", serial)
                .and("values", List.of(value))
                .in(TestPartner.REGION);
    }

    /** Registers a part with this length in millimetres, even if it deviates. */
    JsonObject register(int index, String length) {
        Body value = Body.of("name", "length").and("value", length).and("unit", "mm");
        return maker.supplier.record(
                "partrecords",
                Body.of("code", parts.code(index))
                        .and("values", List.of(value))
                        .and("withDeviations", true)
                        .in(TestPartner.REGION));
    }
}
