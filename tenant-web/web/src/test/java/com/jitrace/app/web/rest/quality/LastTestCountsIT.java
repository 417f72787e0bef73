package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.rest.route.StoryStep;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every test is recorded with its time, and the one that was made last counts for rules and for the item's page. */
class LastTestCountsIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Pump works");
    private static final TestPartner DEALER = BRAND.newPartner("Dealer");
    private static final String RULES = """
            {"format":1,"steps":[
             {"id":"bench","label":"Bench test","endedBy":["rework"],"fields":[{"id":"bar","type":"number","unit":"bar","label":"Pressure","min":"16"}]},
             {"id":"rework","label":"Rework","fields":[]},
             {"id":"look","label":"Visual inspection","fields":[{"id":"sound","type":"yes-no","label":"Sound"}]}],
            "rules":[{"id":"untested","at":["ship"],"require":[["last.bench.passed","is","yes"]],"effect":"stop","text":"No passed test."}],
            "page":["last.bench.passed","last.look.sound"]}""";

    private final Batch pumps = BRAND.released(BRAND.product("Pump"), 4);

    @BeforeAll
    static void publishRules() {
        DEALER.authorise(TestPartner.scope("receive"));
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), RULES);
    }

    @Test
    void anOlderPassThatIsUploadedLaterDoesNotOutrankAFailure() {
        upload(
                "code,step,at,x.bar",
                row(0, "x.bench", ago(30), "11"),
                row(1, "x.bench", ago(30), "11"),
                row(2, "x.bench", ago(30), "11"));

        upload("code,step,at,x.bar", row(0, "x.bench", ago(600), "17"));
        upload("code,step,Test date,x.bar", row(1, "x.bench", ago(600), "17"));
        BRAND.user.record(
                "steps",
                Body.codes(pumps.code(2))
                        .and("step", "x.bench")
                        .and("at", ago(600))
                        .and("attributes", Body.of("x.bar", "17")));

        assertThat(outcomes(3)).containsExactly("no stopped", "no stopped", "no stopped");
    }

    @Test
    void aRejectedStepOfAPackIsAnErrorBecauseItWouldTakeEffect() {
        Reply preview = BRAND.user
                .csv("imports?act=step", "code,step,Status\n" + pumps.code(0) + ",parts.clear,rejected")
                .expect(201);

        assertThat(preview.rows("faults")).singleElement().asString().contains("STEP_FAILED");
    }

    @Test
    void testsOfLastMonthAreRecordedAndCountByTheirTimes() {
        int day = 24 * 60;
        upload(
                "code,step,at,x.bar",
                row(0, "x.bench", ago(30), "11"),
                row(1, "x.bench", ago(30 * day), "11"),
                row(2, "x.bench", ago(40 * day), "11"));

        upload(
                "code,step,at,x.bar",
                row(0, "x.bench", ago(35 * day), "17"),
                row(1, "x.bench", ago(35 * day), "17"),
                row(2, "x.bench", ago(35 * day), "17"));

        assertThat(outcomes(3)).containsExactly("no stopped", "no stopped", "yes shipped");
    }

    @Test
    void aPassOfLastMonthThatComesByEpcisDoesNotOutrankAFailure() {
        upload("code,step,at,x.bar", row(0, "x.bench", ago(30), "11"));
        Body pass = new StoryStep(
                        StoryStep.Kind.STEP, pumps, pumps.codes().subList(0, 2), "x.bench", Map.of("x.bar", "17"), "")
                .event(APPLICATION.clock().instant().minus(Duration.ofDays(30)));

        BRAND.admin.post("/epcis/capture", StoryStep.document(pass)).expect(202);
        APPLICATION.settleAndPublish();

        assertThat(outcomes(2)).containsExactly("no stopped", "yes shipped");
    }

    @Test
    void bothTestsOfAnItemInOneFileAreRecorded() {
        upload(
                "code,step,at,x.bar",
                row(0, "x.bench", ago(90), "11"),
                row(0, "x.bench", ago(30), "17"),
                row(1, "x.bench", ago(30), "11"),
                row(1, "x.bench", ago(90), "17"));

        assertThat(pumps.acts(0)).filteredOn("observe"::equals).hasSize(2);
        assertThat(outcomes(2)).containsExactly("yes shipped", "no stopped");
    }

    @Test
    void aRowWithTheResultNgIsRecordedAsNotPassedWhateverItsValues() {
        upload("code,step,at,x.bar", row(0, "x.bench", ago(90), "17"), row(1, "x.bench", ago(90), "17"));

        upload(
                "code,step,at,x.bar,Result",
                row(0, "x.bench", ago(30), "11", "NG"),
                row(1, "x.bench", ago(30), "17", "不合格"),
                row(2, "x.bench", ago(30), "17", "OK"));

        assertThat(outcomes(3)).containsExactly("no stopped", "no stopped", "yes shipped");
    }

    @Test
    void reworkVoidsOnlyTheTestsThatWereMadeBeforeIt() {
        upload("code,step,at,x.bar", row(0, "x.rework", ago(60), ""), row(1, "x.bench", ago(30), "17"));

        upload("code,step,at,x.bar", row(0, "x.bench", ago(90), "17"), row(1, "x.rework", ago(60), ""));

        assertThat(outcomes(2)).containsExactly("none stopped", "yes shipped");
    }

    @Test
    void aSheetMayUseTheBrandsOwnLabelsAndTheWordsOfABench() {
        upload("Serial,Step,Pressure [bar]", row(0, "Bench test", "17"), row(1, "bench test", "11"));
        upload(
                "code,step,Sound",
                row(0, "x.look", "OK"),
                row(1, "x.look", "NG"),
                row(2, "x.look", "合格"),
                row(3, "x.look", "Fail"));

        assertThat(outcomes(2)).containsExactly("yes shipped", "no stopped");
        assertThat(IntStream.range(0, 4).mapToObj(item -> fact(item, "last.look.sound")))
                .containsExactly("yes", "no", "yes", "no");
    }

    private String row(int item, String... cells) {
        return pumps.code(item) + "," + String.join(",", cells);
    }

    private static String ago(int minutes) {
        return APPLICATION
                .clock()
                .instant()
                .minus(Duration.ofMinutes(minutes))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    private static void upload(String... lines) {
        Reply preview =
                BRAND.user.csv("imports?act=step", String.join("\n", lines)).expect(201);
        assertThat(preview.rows("faults")).isEmpty();
        BRAND.user.record("imports/" + preview.object().getString("id") + "/commits", Body.EMPTY);
    }

    /** For the first items: what their page says of the test, and what becomes of their shipment. */
    private List<String> outcomes(int items) {
        return IntStream.range(0, items)
                .mapToObj(item -> fact(item, "last.bench.passed") + " " + shipment(item))
                .toList();
    }

    private String shipment(int item) {
        Reply reply = BRAND.user.post("shipments", pumps.items(item, item).and("to", DEALER.party));
        if (reply.status() == 202) {
            return "shipped";
        }
        assertThat(reply.faults()).containsExactly("x.untested");
        return "stopped";
    }

    private String fact(int item, String name) {
        JsonObject verdict = pumps.verdict(item);
        return (verdict.containsKey("facts") ? Reply.rows(verdict, "facts") : List.<JsonObject>of())
                .stream()
                        .filter(fact -> fact.getString("name").equals(name))
                        .map(fact -> fact.getString("value"))
                        .findFirst()
                        .orElse("none");
    }
}
