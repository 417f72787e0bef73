package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import org.junit.jupiter.api.Test;

/** The fields of part numbers, draws and records, as programs read them. */
class PartsIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner MAKER = BRAND.newPartner("Turner");

    private final TestSupply supply = TestSupply.drawn(BRAND, MAKER, 3);
    private final Batch parts = supply.parts();

    @Test
    void bothSidesReadTheSameSpecification() {
        JsonObject part = BRAND.user.read("parts/" + parts.product());
        assertThat(part)
                .containsOnlyKeys(
                        "product", "name", "gtin", "tracing", "version", "writtenBy", "writtenAt", "specification");
        assertThat(Reply.rows(part.getJsonObject("specification"), "characteristics"))
                .containsExactly(
                        Body.of("name", "length")
                                .and("nominal", "10")
                                .and("lower", "-0.1")
                                .and("upper", "0.1")
                                .and("unit", "mm")
                                .and("required", true)
                                .and("confidential", false)
                                .json(),
                        Body.of("name", "finish")
                                .and("words", "matt")
                                .and("required", false)
                                .and("confidential", false)
                                .json());
        assertThat(BRAND.user.list("parts")).contains(part);
        assertThat(row(MAKER.supplier, "supplies")).containsEntry("specification", part.getJsonObject("specification"));
        assertThat(row(MAKER.supplier, "supplies/draws").getString("state")).isEqualTo("THERE");
        assertThat(row(BRAND.user, "allotments").getInt("drawn")).isEqualTo(3);
        assertThat(BRAND.user
                        .post("parts/" + parts.product(), Body.of("tracing", "EACH"))
                        .problem(400))
                .isEqualTo("TRACING");
    }

    @Test
    void recordsAreWrittenOneByOneOrFromAFile() {
        assertThat(Reply.rows(supply.register(0, "10.50"), "deviations"))
                .extracting(one -> one.getString("code"))
                .containsExactly("OUT_OF_TOLERANCE");
        JsonObject written =
                MAKER.supplier.list("partrecords/" + parts.ref() + "/0").getFirst();
        assertThat(Reply.rows(written, "values"))
                .containsExactly(Body.of("name", "length")
                        .and("value", "10.50")
                        .and("unit", "mm")
                        .json());

        String file = "code,length [mm]\n" + parts.code(1) + ",10\n" + parts.mistyped(2) + ",10\n";
        JsonObject run = MAKER.supplier
                .send("POST", "partrecords/imports", "text/csv", file)
                .expect(201)
                .object();
        assertThat(run).containsOnlyKeys("id", "product", "sha256", "rows", "good", "faultCount", "faults", "notes");
        assertThat(Reply.rows(run, "faults"))
                .extracting(one -> one.getInt("line") + " " + one.getString("code"))
                .containsExactly("3 CODE_MISTYPED");
        String address = "partrecords/imports/" + run.getString("id");
        assertThat(MAKER.supplier.read(address)).isEqualTo(run);
        assertThat(MAKER.supplier.post(address + "/commits", Body.EMPTY).faults())
                .containsExactly("movements.faults");
        assertThat(MAKER.supplier
                        .post(address + "/commits", Body.of("leaveOut", true).in(TestPartner.REGION))
                        .expect(202)
                        .object())
                .containsOnlyKeys("id", "sha256", "job", "done", "submissions");
        TestApplication.running().settleAndPublish();
    }

    private JsonObject row(ApiClient who, String path) {
        return who.list(path).stream()
                .filter(one -> one.getString("product").equals(parts.product()))
                .findFirst()
                .orElseThrow();
    }
}
