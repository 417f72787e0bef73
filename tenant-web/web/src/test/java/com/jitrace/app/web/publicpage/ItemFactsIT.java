package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.proof.LooseJsonReader;
import com.jitrace.chain.proof.PublishedFactVerifier;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A tea grower shows a tasting's result and report, a certificate of the lot, and a picture of each tin. */
@Tag("deep-rest")
class ItemFactsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Tea");
    private static final String SHOWN = """
            "last.tasting.passed","last.tasting.score","last.tasting.report","last.ship.lorry","file.picture","file.organic\"""";

    private static final AtomicInteger PHOTOGRAPHED = new AtomicInteger();

    private final Batch tins = BRAND.issued(BRAND.product("Tin"), 3);
    private final byte[] report = SampleFiles.document("report " + tins.ref());
    private final String secret = SampleFiles.upload(BRAND.user, SampleFiles.document("secret " + tins.ref()));
    private final String picture =
            SampleFiles.upload(BRAND.user, SampleFiles.picture(0x336633 + 8 * PHOTOGRAPHED.incrementAndGet()));
    private final String otherPicture = SampleFiles.upload(BRAND.user, SampleFiles.picture(0xcc3333));

    private static void show(String page) {
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,"name":"Tea",
                 "files":[{"id":"picture","label":{"en":"Your tin","de":"Ihre Dose"}},{"id":"organic","label":"Organic"},{"id":"invoice","label":"Invoice"}],
                 "steps":[{"id":"tasting","label":"Tasting","endedBy":["blending"],"fields":[
                            {"id":"score","type":"number","unit":"pt","label":"Score","min":80},
                            {"id":"taster","type":"text","label":"Taster"},
                            {"id":"report","type":"file","label":"Lab report"},
                            {"id":"notes","type":"file","label":"Notes"}]},
                          {"id":"blending","label":"Secret blending"},
                          {"id":"ship","fields":[{"id":"lorry","type":"text","label":"Lorry"}]}],
                 "page":[PAGE]}""".replace("PAGE", page));
    }

    private static void attach(String kind, String hash, Body subject) {
        BRAND.user
                .post(
                        "attachments",
                        subject.and("kind", kind).and("sha256", hash).and("name", "from-Wang.jpg"))
                .expect(200);
    }

    private void taste(Body goods, String score) {
        Body values = Body.of("x.score", score)
                .and("x.taster", "Mrs Li")
                .and("x.report", SampleFiles.upload(BRAND.user, report))
                .and("x.notes", secret);
        BRAND.user.record("steps", goods.and("step", "x.tasting").and("attributes", values));
    }

    @BeforeEach
    void tasteAndPhotograph() {
        if (BRAND.user.list("attachments/kinds").size() == 1) {
            show(SHOWN);
        }
        BRAND.user.record("releases", tins.items(0, 1).and("lot", "A" + tins.ref()));
        BRAND.user.record("releases", tins.items(2, 2).and("lot", "B" + tins.ref()));
        taste(tins.items(0, 0), "91");
        taste(tins.items(2, 2), "62");
        attach("picture", picture, Body.codes(tins.code(0)));
        attach("picture", otherPicture, Body.codes(tins.code(2)));
        attach(
                "organic",
                SampleFiles.upload(BRAND.user, SampleFiles.document("organic")),
                Body.of("lot", "A" + tins.ref()));
        attach("invoice", secret, Body.codes(tins.code(0)));
        APPLICATION.settleAndPublish();
        APPLICATION.clock().move(UnfinishedWorkTracker.LOOK_EACH);
        APPLICATION.upkeep();
    }

    private List<String> facts(int index) {
        JsonObject verdict = tins.verdict(index);
        return !verdict.containsKey("facts")
                ? List.of()
                : Reply.rows(verdict, "facts").stream()
                        .map(fact -> fact.getString("name")
                                + (fact.containsKey("address") ? "" : "=" + fact.getString("value")))
                        .toList();
    }

    private String page(int index, String query) {
        return ApiClient.VISITOR
                .with("Accept", "text/html")
                .get("/01/" + tins.gtin() + "/21/" + tins.code(index) + "?" + query)
                .expect(200)
                .text();
    }

    private Reply file(int index, String hash, String ending) {
        return ApiClient.VISITOR.get("/media/" + tins.ref() + "/" + index + "/" + hash + "." + ending);
    }

    @Test
    void eachItemShowsItsOwnNewestResultAndFiles() {
        assertThat(facts(0))
                .containsExactly(
                        "last.tasting.passed=yes",
                        "last.tasting.score=91",
                        "last.tasting.report",
                        "file.picture",
                        "file.organic");
        assertThat(facts(1)).containsExactly("file.organic");
        assertThat(facts(2))
                .containsExactly(
                        "last.tasting.passed=no", "last.tasting.score=62", "last.tasting.report", "file.picture");
        assertThat(file(0, Hash.over(report).hex(), "pdf").expect(200).bytes()).isEqualTo(report);
        assertThat(page(0, "lang=en"))
                .contains("Tasting · Score", "91", "Passed", "/0/" + picture + ".jpg", "Compare with the photos")
                .doesNotContain(otherPicture);
        assertThat(page(0, "lang=de&compare=1"))
                .contains("Bestanden", "alt=\"Ihre Dose\"", "genau diesen Artikel", "compare-same");
        assertThat(page(2, "lang=zh-CN")).contains("不合格");
        assertThat(page(1, "lang=en")).doesNotContain("compare-start");

        taste(tins.items(0, 0), "70");
        assertThat(facts(0)).startsWith("last.tasting.passed=no", "last.tasting.score=70");
        BRAND.user.record("steps", tins.items(0, 0).and("step", "x.blending"));
        assertThat(facts(0)).containsExactly("file.picture", "file.organic");
        assertThat(page(0, "lang=en")).doesNotContain("Secret blending");
    }

    @Test
    void onlyAPictureThatIsAttachedToOneItemAloneLeadsTheComparison() {
        assertThat(page(0, "lang=en")).contains(picture + ".jpg\"><img", "item-picture");
        assertThat(BRAND.user.get("media").text()).contains(secret).doesNotContain(picture);

        String photographedReport = SampleFiles.upload(BRAND.user, SampleFiles.picture(0xeeeeee));
        BRAND.user.record(
                "steps",
                tins.items(0, 0)
                        .and("step", "x.tasting")
                        .and("attributes", Body.of("x.score", "90").and("x.report", photographedReport)));
        attach("picture", picture, Body.codes(tins.code(1)));

        assertThat(page(0, "lang=en")).contains(picture, photographedReport).doesNotContain("item-picture");
    }

    @Test
    void nothingElseIsReachableAndTakingAFactOffThePageEndsTheAccess() {
        String reportHash = Hash.over(report).hex();
        assertThat(tins.verdict(0) + page(0, "lang=en"))
                .doesNotContain("Mrs Li", "aster", secret, "nvoice", "from-Wang", "x.version");
        file(0, secret, "pdf").expect(404);
        file(1, picture, "jpg").expect(404);
        file(99_999_999, picture, "jpg").expect(404);
        ApiClient.VISITOR.get("/media/" + tins.ref() + "/" + picture + ".jpg").expect(404);
        ApiClient.VISITOR
                .get("/media/" + tins.ref() + "/" + reportHash + ".pdf")
                .expect(404);
        assertThat(file(0, picture, "jpg").expect(200).header("Cache-Control")).isEqualTo("private, no-cache");

        show("\"last.tasting.passed\"");
        try {
            assertThat(facts(0)).containsExactly("last.tasting.passed=yes");
            assertThat(tins.verdict(0) + page(0, "lang=en")).doesNotContain(reportHash, picture, "score");
            file(0, reportHash, "pdf").expect(404);
            file(0, picture, "jpg").expect(404);
        } finally {
            show(SHOWN);
        }
    }

    @Test
    void theCheckersProveTheFactsAlsoOfAStepForACase() throws Exception {
        String unit = BRAND.user.record("packings", tins.items(0, 1)).getString("unit");
        BRAND.user.record(
                "shipments",
                Body.of("unit", unit).and("to", BRAND.partner().party).and("attributes", Body.of("x.lorry", "A-7")));

        assertThat(FactCheckers.run(tins.verdict(0)))
                .isNotEmpty()
                .allSatisfy(said -> assertThat(said)
                        .startsWith("0 ")
                        .contains(
                                "recorded: last.tasting.score is 91",
                                "recorded: last.ship.lorry is A-7",
                                "recorded: file.picture is " + picture));
        VerdictCheckers.accept(tins, 0);
    }

    @Test
    void theCheckersRefuseAChangedValueOrFileAndThoseOfAnotherItem() throws Exception {
        JsonObject good = tins.verdict(0);
        JsonObject failed = tins.verdict(2);
        String text = failed.toString();
        List<JsonObject> forged = new ArrayList<>(Stream.of(
                        text.replace("\"value\":\"no\"", "\"value\":\"yes\""),
                        text.replace("\"value\":\"62\"", "\"value\":\"92\"").replace("\\\"62\\\"", "\\\"92\\\""),
                        text.replace("\"name\":\"last.tasting.score\"", "\"name\":\"last.tasting.age\""),
                        text.replace(otherPicture, picture),
                        text.replace(Hash.over(report).hex(), secret),
                        text.replace("\"batches\":", "\"unsigned\":"))
                .map(JsonFactory::read)
                .toList());
        Stream.of(0, 3, 4).forEach(fact -> forged.add(withFactOf(failed, good, fact)));

        assertThat(FactCheckers.run(failed)).isNotEmpty().allMatch(said -> said.startsWith("0 "));
        for (JsonObject answer : forged) {
            assertThat(FactCheckers.run(answer))
                    .as("forgery " + forged.indexOf(answer))
                    .isNotEmpty()
                    .allSatisfy(said -> assertThat(said).startsWith("1 ").contains("not proved: facts: "));
        }
        CanonicalJson parsed = LooseJsonReader.read(good.toString().getBytes(StandardCharsets.UTF_8));
        PublishedFactVerifier.checkFiles(
                path -> Optional.of(ApiClient.VISITOR.get(path).bytes()), parsed);
        assertThatThrownBy(() -> PublishedFactVerifier.checkFiles(path -> Optional.of(report), parsed))
                .hasMessageContaining("file.picture is not the file");
    }

    @Test
    void theCheckersRefuseANoteThatTheBrandDidNotSign() throws Exception {
        TestPartner partner = BRAND.partner();
        JsonObject answer = tins.verdict(0);
        JsonObject fact = Reply.rows(answer, "facts").get(3);
        String note = Reply.rows(answer.getJsonObject("proof"), "entries").stream()
                .filter(entry -> entry.getInt("index") == fact.getInt("entry"))
                .findFirst()
                .orElseThrow()
                .getString("leaf");
        Outbox outbox = APPLICATION.the(Outbox.class);
        Databases databases = APPLICATION.the(Databases.class);
        DocumentCommitmentStatement copy = new DocumentCommitmentStatement(
                JsonFactory.read(note).getJsonObject("body").getString("doc"));
        long row = databases.inTransaction(
                partner.organisation.id(),
                () -> outbox.addAgain(partner.organisation.id(), new PartyId(partner.party), copy));
        APPLICATION.settleAndPublish();
        String batch = databases
                .inTransaction(partner.organisation.id(), () -> outbox.certified(row))
                .orElseThrow()
                .batchId();
        long leaf = ((BatchOutcome.Final) APPLICATION.the(ChainGateway.class).outcome(batch)).firstIndex() + 1;

        TestSessions.inTransaction(
                BRAND.organisation.id(),
                Sql.of("UPDATE attachment SET leaf_index = ? WHERE id = ?", leaf, copy.doc())::update);

        assertThat(FactCheckers.run(tins.verdict(0)))
                .isNotEmpty()
                .allSatisfy(said -> assertThat(said).startsWith("1 ").contains("not proved: facts: "));
    }

    /** The answer with one fact of another, and all that proves it there. */
    private static JsonObject withFactOf(JsonObject answer, JsonObject other, int index) {
        JsonObject fact = Reply.rows(other, "facts").get(index);
        JsonObject theirs = other.getJsonObject("proof");
        JsonArrayBuilder entries =
                Json.createArrayBuilder(answer.getJsonObject("proof").getJsonArray("entries"));
        Reply.rows(theirs, "entries").stream()
                .filter(entry -> entry.getInt("index") == fact.getInt("entry"))
                .forEach(entries::add);
        return Json.createObjectBuilder(answer)
                .add("facts", Json.createArrayBuilder().add(fact))
                .add(
                        "proof",
                        Json.createObjectBuilder(answer.getJsonObject("proof"))
                                .add("entries", entries)
                                .add("documents", theirs.get("documents"))
                                .add("batches", theirs.get("batches")))
                .build();
    }
}
