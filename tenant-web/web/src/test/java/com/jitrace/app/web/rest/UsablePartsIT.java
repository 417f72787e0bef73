package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gate, bench and workshop give one answer about a part. */
@Tag("deep-rest")
class UsablePartsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String RULES = """
            {"format":1,"fields":[{"id":"state","of":"lot","type":"text","label":"State"}],
            "rules":[
             {"id":"porous","at":["gate","build-in"],"when":[["lot.state","is","porous"]],"effect":"stop","text":{"en":"The heat is porous.","zh":"该炉号有气孔。"}},
             {"id":"rusty","at":["gate","build-in"],"when":[["lot.state","is","rusty"]],"effect":"warn","text":"Clean it."},
             {"id":"manual","at":["final-check"],"effect":"warn","text":"Add the manual."}]}""";
    /** Each case has three parts of a lot of its own: one for the gate, one for the bench and one for the workshop. */
    private static final List<String> CASES = List.of("sound", "expired", "held", "recalled", "porous", "rusty");

    private final TestBrand brand = TestBrand.fresh("Usable");
    private final TestPartner maker = brand.newPartner("Foundry");
    private final TestPartner workshop = brand.newPartner("Garage");
    private final TestSupply supply = TestSupply.drawn(brand, maker, 3 * CASES.size() + 2);
    private final Batch parts = supply.parts();
    private final Batch pumps = brand.issued(brand.product("Pump"), CASES.size() + 1);
    private final TestGate gate = TestGate.open(brand, parts.product());
    private int fitted = 3 * CASES.size();

    @Test
    void whatStopsOrWarnsOfAPartAtOnePlaceDoesSoAtAllThree() {
        TestRules.publish(brand.organisation.person(Role.BRAND_ADMIN), RULES);
        stockBenchAndWorkshop();
        lot(
                "expired",
                Body.of(
                        "expires",
                        LocalDate.now(APPLICATION.clock()).minusDays(3).toString()));
        brand.admin.post("holds", partsOf("held").and("reason", "Suspect")).expect(200);
        brand.approved("recalls", partsOf("recalled").and("reason", "Cracks").and("remedy", "Return it"));
        lot("porous", Body.of("attributes", Body.of("x.state", "Porous")));
        lot("rusty", Body.of("attributes", Body.of("x.state", "rusty")));

        assertThat(CASES)
                .map(this::answers)
                .containsExactly(
                        "ACCEPT, recorded, recorded",
                        "QUARANTINE AGAINST_RULE, assembly.expired, assembly.expired",
                        "QUARANTINE ON_HOLD, assembly.on-hold, assembly.on-hold",
                        "QUARANTINE RECALLED, assembly.recalled, assembly.recalled",
                        "QUARANTINE AGAINST_RULE, x.porous, x.porous",
                        "ACCEPT Clean it., recorded x.rusty, recorded x.rusty");
        assertThat(brand.clerk
                        .post(gate.scans() + "?lang=zh-CN", Body.of("code", parts.code(3 * CASES.indexOf("porous"))))
                        .text())
                .contains("该炉号有气孔。");
    }

    private void stockBenchAndWorkshop() {
        IntStream.rangeClosed(0, fitted)
                .forEach(index -> maker.supplier.record("partrecords", supply.record(index, "S" + index)));
        workshop.authorise(TestPartner.scope("receive"));
        brand.admin.post("workshops", Body.of("party", workshop.party).and("appointed", true));
        CASES.forEach(
                name -> brand.admin.record("lots/assignments", partsOf(name).and("lot", name)));
        maker.delivers(parts.items(0, fitted));
        IntStream.rangeClosed(0, fitted)
                .filter(index -> index % 3 > 0 || index == fitted)
                .forEach(index -> TestGate.assertDecision(gate.scan(parts.code(index)), "ACCEPT"));
        APPLICATION.settleAndPublish();
        workshop.holds(Body.of(
                "codes",
                IntStream.range(0, CASES.size())
                        .mapToObj(one -> parts.code(3 * one + 2))
                        .toList()));
        Body line = Body.of("part", parts.product()).and("quantity", 1).and("tracing", "PIECE");
        brand.admin
                .post("assemblies/bills/" + pumps.product(), Body.of("lines", List.of(line)))
                .expect(201);
        brand.admin.record("assemblies", Body.of("item", soldPump()).and("parts", List.of(parts.code(fitted))));
        assertThat(brand.admin
                        .post("final-checks", Body.codes(soldPump()))
                        .expect(200)
                        .text())
                .contains("Add the manual.");
        brand.admin.record("sales", Body.codes(soldPump()).in(TestPartner.REGION));
    }

    private String soldPump() {
        return pumps.code(CASES.size());
    }

    private Body partsOf(String name) {
        return parts.items(3 * CASES.indexOf(name), 3 * CASES.indexOf(name) + 2);
    }

    private void lot(String label, Body values) {
        brand.admin
                .post("lots", values.and("product", parts.product()).and("lot", label))
                .expect(200);
    }

    private String answers(String name) {
        int first = 3 * CASES.indexOf(name);
        JsonObject scan = gate.scan(parts.code(first));
        String atGate = Stream.concat(
                        Stream.of(scan.getString("decision")),
                        scan.getString("decision").equals("ACCEPT")
                                ? scan
                                        .getOrDefault("ruleTexts", JsonValue.EMPTY_JSON_ARRAY)
                                        .asJsonArray()
                                        .getValuesAs(JsonString::getString)
                                        .stream()
                                : Reply.rows(scan, "reasons").stream().map(reason -> reason.getString("code")))
                .collect(Collectors.joining(" "));
        Reply atBench = brand.admin.post(
                "assemblies", Body.of("item", pumps.code(first / 3)).and("parts", List.of(parts.code(first + 1))));
        Reply atWorkshop = workshop.distributor.post(
                "service-entries/replacements",
                Body.of("code", soldPump()).and("oldPart", parts.code(fitted)).and("newPart", parts.code(first + 2)));
        fitted = atWorkshop.status() == 200 ? first + 2 : fitted;
        APPLICATION.settleAndPublish();
        return String.join(", ", atGate, said(atBench), said(atWorkshop));
    }

    private static String said(Reply reply) {
        if (reply.status() >= 400) {
            return String.join(" ", reply.faults());
        }
        return reply.object().containsKey("findings")
                ? "recorded " + reply.rows("findings").getFirst().getString("code")
                : "recorded";
    }
}
