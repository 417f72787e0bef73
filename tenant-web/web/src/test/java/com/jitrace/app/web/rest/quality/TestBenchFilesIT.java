package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The file of a test bench or a laboratory is taken as it is. */
@Tag("deep-rest")
class TestBenchFilesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Bench works");
    private static final TestPartner DEALER = BRAND.newPartner("Dealer");
    private static final String RULES = """
            {"format":1,"steps":[
             {"id":"bench","label":"Bench test","fields":[{"id":"bar","type":"number","unit":"bar","label":"Pressure","min":"16"}]},
             {"id":"run","label":"Trial run","fields":[{"id":"rpm","type":"number","unit":"rpm","label":"Speed","max":"3000"}]},
             {"id":"idle","label":"Idle run","fields":[{"id":"rpm","type":"number","unit":"rpm","label":"Speed","max":"5"}]},
             {"id":"assay","label":"Assay","fields":[{"id":"lead","type":"number","unit":"mg/kg","label":"Lead","max":"0.5"}]},
             {"id":"charge","label":"充电测试","fields":[{"id":"charged","type":"number","unit":"Ah","label":"容量","min":"1"}]},
             {"id":"ageing","label":"老化测试","fields":[{"id":"aged","type":"number","unit":"Ah","label":"容量","min":"14"},
              {"id":"ohm","type":"number","unit":"mΩ","label":"内阻","max":"30"}]}],
            "rules":[{"id":"leaded","at":["ship"],"require":[["last.assay.lead","below","0.1"]],"effect":"stop","text":"Lead: {last.assay.lead}"}],
            "page":["last.bench.passed","last.bench.bar","last.run.passed","last.run.rpm","last.idle.passed","last.idle.rpm",
             "last.assay.passed","last.assay.lead","last.ageing.passed","last.ageing.aged"]}""";

    private final Batch items = BRAND.released(BRAND.product("Pump"), 5);

    @BeforeAll
    static void publishRules() {
        DEALER.authorise(TestPartner.scope("receive"));
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), RULES);
    }

    @Test
    void unitsInCellsAreConvertedAndComputedValuesRounded() {
        upload(
                "",
                "code,step,x.bar",
                "x.bench,17 Bar",
                "x.bench,1.7 MPa",
                "x.bench,1.1 MPa",
                "x.bench,17.099999999999998",
                "x.bench,16.333333333333332");
        assertThat(results("bench", "bar", 5))
                .containsExactly("yes 17", "yes 17", "no 11", "yes 17.1", "yes 16.333333");
    }

    @Test
    void aUnitCountsInItsOwnColumnInTheHeaderAndBelowIt() {
        Reply preview = upload("", "code,step,x.bar,Unit", "x.bench,170,psi");
        assertThat(preview.text()).doesNotContain("table.unused");
        assertThat(results("bench", "bar", 1)).containsExactly("no 11.7211");
        upload("", "code,Pressure (limit),Pressure [MPa]", "1.6,1.8");
        assertThat(results("bench", "bar", 1)).containsExactly("yes 18");
        upload("", "code,Pressure\n,kPa", "1500", "1900");
        assertThat(results("bench", "bar", 2)).containsExactly("no 15", "yes 19");
    }

    @Test
    void aRowOfAveragesIsNoTest() {
        upload("", "code,Pressure\n平均,16.5", "15", "18");
        assertThat(results("bench", "bar", 2)).containsExactly("no 15", "yes 18");
    }

    @Test
    void aNumberWithTwoMeaningsIsSettledByItsFileOrAskedAbout() {
        upload("", "code;step;x.rpm", "x.run;3.450", "x.run;2.950,5");
        assertThat(results("run", "rpm", 2)).containsExactly("no 3450", "yes 2950.5");
        assertThat(faults("code,step,x.rpm", "x.run,3.450"))
                .singleElement()
                .asString()
                .contains("NUMBER_AMBIGUOUS", "3.45 or 3450");
        assertThat(faults("code;step;x.lead", "x.assay;12.500"))
                .singleElement()
                .asString()
                .contains("NUMBER_AMBIGUOUS");
        upload("", "code,step,x.rpm", "x.idle,3.450");
        assertThat(results("idle", "rpm", 1)).containsExactly("yes 3.450");
    }

    @Test
    void boundsAndNotDetectedAreKeptAndJudgedByLimitsAndRules() {
        upload("", "code,Lead", "ND", "<0.05", "未检出", "0.8", "<0.3");
        assertThat(results("assay", "lead", 5)).containsExactly("yes ND", "yes <0.05", "yes ND", "no 0.8", "yes <0.3");
        assertThat(IntStream.range(0, 5)
                        .mapToObj(item -> BRAND.user
                                .post("shipments", items.items(item, item).and("to", DEALER.party))
                                .status()))
                .containsExactly(202, 202, 202, 422, 422);
        assertThat(items.verdict(0).toString()).contains("Not detected");
    }

    @Test
    void whatCannotBeReadIsAnErrorWithItsCause() {
        assertThat(faults("code,Pressure", "17 kg", "OK", "high").stream().map(fault -> fault.getString("code")))
                .containsExactly("UNIT_OF_OTHER_KIND", "VERDICT_FOR_NUMBER", "NOT_A_NUMBER");
        assertThat(BRAND.user
                        .post(
                                "steps",
                                Body.codes(items.code(0))
                                        .and("step", "x.bench")
                                        .and("attributes", Body.of("x.bar", "17 kg")))
                        .expect(422)
                        .text())
                .contains("Pressure: The unit “kg” cannot be converted into bar");
        assertThat(check("", "code,step,Presure", "x.bench,17").text()).contains("No column has the value “Pressure”");
    }

    @Test
    void aChineseFileNeedsNoColumnForAStepThatIsEvident() {
        Reply preview = upload("", "序列号,容量(mAh),内阻（mΩ）,判定", "15000,12.5,合格", "15000,12.5,不合格", "13000,12.5,合格");
        assertThat(preview.text()).contains("recorded as “老化测试”");
        assertThat(results("ageing", "aged", 3)).containsExactly("yes 15", "no 15", "no 13");
    }

    @Test
    void aStepThatIsNotEvidentMustBeChosen() {
        assertThat(faults("code,Speed", "2900")).singleElement().asString().contains("STEP_MISSING");
        upload("&step=Trial+run", "code,Speed", "2900");
        upload("&step=x.idle", "code,Speed", "2900");
        assertThat(results("run", "rpm", 1)).containsExactly("yes 2900");
        assertThat(results("idle", "rpm", 1)).containsExactly("no 2900");
    }

    /** Each row gets the code of the next item. */
    private Reply check(String options, String header, String... rows) {
        StringBuilder file = new StringBuilder(header);
        for (int item = 0; item < rows.length; item++) {
            file.append('\n')
                    .append(items.code(item))
                    .append(header.contains(";") ? ';' : ',')
                    .append(rows[item]);
        }
        return BRAND.user.csv("imports?act=step" + options, file.toString());
    }

    private List<JsonObject> faults(String header, String... rows) {
        return check("", header, rows).expect(201).rows("faults");
    }

    private Reply upload(String options, String header, String... rows) {
        Reply preview = check(options, header, rows).expect(201);
        assertThat(preview.rows("faults")).isEmpty();
        BRAND.user.record("imports/" + preview.object().getString("id") + "/commits", Body.EMPTY);
        return preview;
    }

    private List<String> results(String step, String field, int count) {
        return IntStream.range(0, count)
                .mapToObj(item -> Reply.rows(items.verdict(item), "facts"))
                .map(facts -> fact(facts, "last." + step + ".passed") + " " + fact(facts, "last." + step + "." + field))
                .toList();
    }

    private static String fact(List<JsonObject> facts, String name) {
        return facts.stream()
                .filter(fact -> fact.getString("name").equals(name))
                .map(fact -> fact.getString("value"))
                .findFirst()
                .orElse("none");
    }
}
