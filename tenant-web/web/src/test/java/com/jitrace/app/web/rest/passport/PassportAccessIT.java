package com.jitrace.app.web.rest.passport;

import static com.jitrace.app.web.rest.passport.TestBatteries.TYPE;
import static com.jitrace.app.web.rest.passport.TestBatteries.holding;
import static com.jitrace.app.web.rest.passport.TestBatteries.page;
import static com.jitrace.app.web.testing.ApiClient.VISITOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.PassportValues;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.OrganisationCloser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.spi.PassportField;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who reads which field, and for how long. */
class PassportAccessIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBatteries MAKER = TestBatteries.fresh();

    // points 2 to 4 of Annex XIII, written down apart from the pack
    private static final String POINT_2 =
            "cathode|anode|electrolyte|composition|part-numbers|spare-sources|dismantling|safety|.*-table";
    private static final String POINT_3 = "test-results|test-number";
    private static final String POINT_4 =
            "status|.*-now|.*-fade|resistance-increase|cycles-left|life-years|certified-energy|self-discharge|cycles|accidents|too-hot|too-cold|charge"
                    + "|in-service|.*-throughput|temperatures|charged-.*|deep-discharges|self-discharge-new";
    private static final String CLOSED = String.join("|", POINT_2, POINT_3, POINT_4);

    @Test
    void eachFieldReachesItsReadersAndNobodyElse() {
        Batch batch = MAKER.issued(1);
        Map<String, String> values = TestBatteries.everyField();
        MAKER.write(batch.code(0), values);
        assertThat(MAKER.own(batch.code(0)).getJsonObject("values").keySet()).isEqualTo(values.keySet());

        for (ApiClient client :
                List.of(VISITOR, MAKER.admin(), MAKER.brand().partner().distributor, TestBrand.shared().admin)) {
            assertReadsAllBut(CLOSED, client, "", batch);
        }
        Map.of("AUTHORITY", POINT_4, "LEGITIMATE_INTEREST", POINT_3).forEach((audience, hidden) -> {
            String key = MAKER.grant(audience, "", 1).getString("token");
            assertReadsAllBut(hidden, holding(key), key, batch);
        });
        Map<String, String> ofPacks = APPLICATION
                .the(Databases.class)
                .readOnly(
                        MAKER.brand().organisation.id(),
                        () -> APPLICATION
                                .the(PassportValues.class)
                                .individual("battery", new BatchRef(batch.ref()), 0, 0)
                                .getOrDefault(0, Map.of()));
        assertThat(ofPacks.keySet())
                .containsExactlyInAnyOrderElementsOf(values.keySet().stream()
                        .filter(id -> !id.matches(CLOSED))
                        .toList());
        TestBrand.shared()
                .admin
                .get("passports/values?subject=" + batch.code(0))
                .expect(404);
    }

    private static void assertReadsAllBut(String hidden, ApiClient client, String key, Batch batch) {
        String id = "dpps/" + batch.code(0);
        JsonObject compressed = client.read(id);
        String full = client.read(id + "?representation=full").toString();
        String html = page(batch, 0, "key=" + key).expect(200).text();
        Set<String> opened = Reply.rows(client.list(id + "/proofs").getFirst(), "openings").stream()
                .flatMap(opening -> JsonFactory.read(opening.getString("values")).keySet().stream())
                .collect(Collectors.toSet());
        assertThat(page(batch, 0, "format=json&key=" + key).object()).isEqualTo(compressed);
        for (PassportField field : TYPE.fields()) {
            List<String> names = List.of(field.path().replaceFirst("\\[].*", "").split("\\.", -1));
            assertThat(List.of(
                            has(compressed, names),
                            names.stream().allMatch(name -> full.contains('"' + name + '"')),
                            html.contains("\"field-" + field.id() + '"'),
                            opened.contains(field.id())))
                    .as("%s in both forms, page and proof", field.id())
                    .containsOnly(!field.id().matches(hidden));
        }
        for (String form : TYPE.forms()) {
            assertThat(client.read(id + "?representation=" + form).toString())
                    .as(form)
                    .doesNotContainPattern("cells.example/(" + hidden + ")\"");
        }
        client.get(id + "/elements/$.batteryStatus").expect("status".matches(hidden) ? 404 : 200);
    }

    private static boolean has(JsonObject json, List<String> names) {
        return json.containsKey(names.getFirst())
                && (names.size() == 1 || has(json.getJsonObject(names.getFirst()), names.subList(1, names.size())));
    }

    @Test
    void aKeyOpensOnlyItsGoodsUntilItEndsOrIsRevoked() {
        Batch batch = MAKER.withPassport(2);
        JsonObject grant = MAKER.grant("LEGITIMATE_INTEREST", batch.code(0), 1);
        ApiClient holder = holding(grant.getString("token"));
        assertThat(holder.read("dpps/" + batch.code(0))).containsKey("batteryStatus");
        assertThat(holder.get("dpps/" + batch.code(1)).problem(403)).isEqualTo("PASSPORT_KEY");
        assertThat(page(batch, 1, "key=" + grant.getString("token")).expect(403).text())
                .contains("field-mass")
                .doesNotContain("field-status");
        later(Duration.ofDays(1), () -> holder.get("dpps/" + batch.code(0)).expect(403));

        TestBatteries rival = new TestBatteries(TestBrand.shared());
        holding(rival.grant("AUTHORITY", "", 1).getString("token"))
                .get("dpps/" + batch.code(0))
                .expect(403);
        rival.admin().send("DELETE", "passport-grants/" + grant.getString("id")).expect(404);
        assertThat(MAKER.admin()
                        .post(
                                "passport-grants",
                                Body.of("holder", " ")
                                        .and("audience", "BRAND")
                                        .and("subject", "nothing")
                                        .and("days", 0))
                        .faults())
                .hasSize(4);
        assertThat(MAKER.admin().get("passport-grants").text())
                .contains(grant.getString("id"))
                .doesNotContain(grant.getString("token"));
        MAKER.admin().send("DELETE", "passport-grants/" + grant.getString("id")).expect(204);
        holder.get("dpps/" + batch.code(0)).expect(403);
    }

    @Test
    void aPassportOutlivesItsPackItsLicenceAndItsBrand() {
        TestBatteries leaving = TestBatteries.fresh();
        Batch batch = leaving.withPassport(1);
        String key = leaving.grant("AUTHORITY", batch.gtin(), 3650).getString("token");
        assertThat(MAKER.send(batch.code(0), Map.of("mass", "1")).faults())
                .containsExactly("passports.subject-unknown");
        assertThat(MAKER.admin()
                        .csv("passports/imports", "gtin,mass", batch.gtin() + ",1")
                        .faults())
                .containsExactly("passports.subject-unknown");
        assertThat(MAKER.admin()
                        .post("passports/registry-files", Body.of("subjects", batch.codes()))
                        .faults())
                .containsExactly("passports.registry-none");
        leaving.switchPack(false);
        assertThat(leaving.send(batch.gtin(), Map.of("mass", "1")).faults()).containsExactly("passports.no-pack");
        TestSessions.inControlTransaction(session -> {
            Sql.of(
                            "UPDATE organisation SET ends_at = 1 WHERE id = ?",
                            leaving.brand().organisation.id().value())
                    .execute(session);
            return true;
        });
        APPLICATION.the(OrganisationCloser.class).round();
        leaving.admin().get("passports").expect(401);

        later(Duration.ofDays(400), () -> {
            assertThat(page(batch, 0, "lang=zh-CN").expect(200).text())
                    .contains("电池护照", "轻型交通工具电池")
                    .doesNotContain("LiFePO4");
            assertThat(holding(key).get("dpps/" + batch.gtin()).text()).contains("LiFePO4");
        });
    }

    @Test
    void unknownCodesCountAsGuessesAlsoInAList() {
        List<String> guesses = IntStream.range(10, 22)
                .mapToObj(number ->
                        Code.withCheck("Z".repeat(Code.LENGTH - 3) + number).value())
                .toList();
        try {
            assertThat(VISITOR.post("dppsByProductIds", Body.of("productIds", guesses))
                            .problem(429))
                    .isEqualTo("GUESSES");
            VISITOR.get("dpps/" + guesses.getLast()).expect(429);
        } finally {
            // ends the limiter's window for the other tests
            APPLICATION.clock().move(Duration.ofMinutes(11));
        }
    }

    private static void later(Duration time, Runnable reads) {
        APPLICATION.clock().move(time);
        try {
            reads.run();
        } finally {
            APPLICATION.clock().move(time.negated());
        }
    }
}
