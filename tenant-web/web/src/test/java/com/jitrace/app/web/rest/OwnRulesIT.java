package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.insight.industry.PackFindingCollectionTask;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.publicpage.FactCheckers;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.spi.ItemContext;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A brand's own steps and rules, from the file to the consumer's page. */
@Tag("deep-rest")
class OwnRulesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Own rules");
    private static final TestPartner DEALER = BRAND.newPartner("Dealer");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final String PARTS = """
            {"format":1,
            "fields":[{"id":"test-bar","of":"product","type":"number","unit":"bar","label":"Test pressure"}],
            "steps":[{"id":"test","label":"Pressure <b>test</b>","fields":[
              {"id":"bar","type":"number","unit":"bar","label":"Pressure","min":{"fact":"product.test-bar"}}]}],
            "page":["last.test.passed"],
            "rules":[%s]}""";
    private static final String UNTESTED = """
            {"id":"untested","at":["ship","sell"],"when":[["product.test-bar","set"],["step.back","is","no"]],
             "require":[["last.test.passed","is","yes"]],"effect":"stop","text":"No passed {0} <i>test</i>."}""";

    @BeforeAll
    static void authoriseTheDealer() {
        DEALER.authorise(TestPartner.scope("receive", "ship", "sell", "observe"));
    }

    @BeforeEach
    void beginWithoutRules() {
        publish(BRAND, PARTS.formatted(""));
    }

    @Test
    void aDraftIsTriedAndAppliesWhenItsNoteIsFinal() {
        Batch pumps = pumps("24", 5);
        ADMIN.record("sales", sale(pumps, 0));
        ADMIN.record("steps", test(pumps.items(1, 2), "24"));
        ADMIN.record("sales", sale(pumps, 1));
        String ofThesePumps =
                UNTESTED.replace("[\"product.test-bar\",\"set\"]", "[\"item.gtin\",\"is\",\"" + pumps.gtin() + "\"]");

        ADMIN.post("rules/draft", PARTS.formatted(ofThesePumps)).expect(200);
        assertThat(ADMIN.post("rules/versions", Body.EMPTY).faults()).containsExactly("own-rules.try-first");
        ADMIN.post("rules/draft/dry-run", Body.EMPTY).expect(202);
        APPLICATION.settle();
        JsonObject tried = Reply.rows(ADMIN.read("rules"), "rules").getFirst();
        assertThat(List.of(tried.getInt("steps"), tried.getInt("stock"))).containsExactly(1, 2);
        assertThat(tried.getString("sentence"))
                .isEqualTo(
                        "Shipment, Sale: if the product is Pump (" + pumps.gtin()
                                + ") and the goods are not going back, stop, unless the last “Pressure <b>test</b>” was passed.");

        ADMIN.post("rules/versions", Body.EMPTY).expect(200);
        assertThat(newestVersion().getString("state")).isEqualTo("PENDING");
        ADMIN.post("sales", sale(pumps, 3)).expect(202);
        APPLICATION.settleAndPublish();
        JsonObject version = newestVersion();
        assertThat(version.getString("state")).isEqualTo("APPLIED");
        assertThat(ADMIN.post("sales", sale(pumps, 4)).expect(422).text())
                .contains("x.untested", "No passed {0} <i>test</i>.");
        assertThat(opened(version.getString("commitment")))
                .contains(Hash.over(ADMIN.get("rules/versions/" + version.getInt("version"))
                                .bytes())
                        .hex());

        APPLICATION.the(PackFindingCollectionTask.class).run(BRAND.organisation.id());
        assertThat(ADMIN.get("packs/findings").text())
                .as("the sale that was in flight")
                .contains(pumps.ref() + "/3")
                .doesNotContain(pumps.ref() + "/0");
    }

    @Test
    void aVersionWhoseNoteIsRefusedBecomesTheDraftAgainUntilThatIsDiscarded() {
        ADMIN.post("rules/draft", PARTS.formatted("").replace("Pressure <b>test</b>", "Leak test"))
                .expect(200);
        ADMIN.post("rules/versions", Body.EMPTY).expect(200);
        ADMIN.get("rules/versions/0").expect(404);
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of("UPDATE outbox SET state = 'REFUSED' ORDER BY id DESC LIMIT 1")
                    .execute(session);
            return true;
        });

        assertThat(newestVersion().getString("state")).isEqualTo("REFUSED");
        assertThat(ADMIN.get("rules/versions/0").expect(200).text()).contains("Leak test");

        BRAND.organisation.as(Role.BRAND_ADMIN, () -> {
            APPLICATION.the(RuleSetDraftService.class).discard();
            return true;
        });
        ADMIN.get("rules/versions/0").expect(404);
    }

    @Test
    void aStepKeepsItsResultAndFaultyGoodsCanGoBack() {
        publish(BRAND, PARTS.formatted(UNTESTED));
        Batch pumps = pumps("24", 2);
        ADMIN.record("steps", test(pumps.all(), "25,5 bar"));
        describe(pumps.gtin(), "30");

        DEALER.holds(pumps.all());
        DEALER.distributor.post("steps", test(pumps.items(0, 0), "25.5")).expect(202);

        assertThat(DEALER.distributor.post("sales", sale(pumps, 0)).faults()).containsExactly("x.untested");
        DEALER.distributor.record("sales", sale(pumps, 1));
        DEALER.distributor.record("shipments", pumps.items(0, 0).and("to", BRAND.party));
        APPLICATION.the(PackFindingCollectionTask.class).run(BRAND.organisation.id());
        assertThat(ADMIN.list("packs/findings").toString()).contains("own-rules.not-passed", pumps.ref() + "/0");
    }

    @Test
    void aResultCannotBeTypedAndOneValueIsJudgedForEachProduct() {
        publish(BRAND, PARTS.formatted(UNTESTED));
        Batch small = pumps("16", 1);
        Batch large = pumps("40", 1);
        Body forged = Body.of("x.bar", "1").and("x.passed", "yes");

        assertThat(ADMIN.post("steps", small.all().and("step", "x.test").and("attributes", forged))
                        .expect(422)
                        .text())
                .contains("x.passed");
        assertThat(ADMIN.post("steps", test(Body.codes(small.code(0), large.code(0)), "24"))
                        .faults())
                .containsExactly("own-rules.mixed-results");
        String file = ADMIN.csv(
                        "imports?act=step",
                        "code,step,x.bar",
                        small.code(0) + ",x.test,24",
                        large.code(0) + ",x.test,24")
                .expect(201)
                .object()
                .getString("id");
        ADMIN.certified(ADMIN.post("imports/" + file + "/commits", Body.EMPTY));

        assertThat(Stream.of(small, large)
                        .map(pumps -> ADMIN.post("sales", sale(pumps, 0)).status()))
                .containsExactly(202, 422);
    }

    @Test
    void aFailureInACaseOrBehindManyStepsIsFound() {
        publish(
                BRAND,
                PARTS.formatted(UNTESTED).replace("\"steps\":[", "\"steps\":[{\"id\":\"wipe\",\"label\":\"Wipe\"},"));
        Batch pumps = pumps("24", 3);
        ADMIN.record("steps", test(pumps.all(), "24"));
        IntStream.rangeClosed(0, ItemContext.STEPS_MAX)
                .forEach(one -> ADMIN.post("steps", pumps.items(0, 0).and("step", "x.wipe"))
                        .expect(202));
        APPLICATION.settleAndPublish();
        ADMIN.record("sales", sale(pumps, 0));

        Body box = Body.codes("040123450000009507");
        ADMIN.record("packings", pumps.items(1, 2).and("sscc", "040123450000009507"));
        ADMIN.post("steps", test(box, "2")).expect(202);
        assertThat(ADMIN.post("shipments", box.and("to", DEALER.party)).faults())
                .containsOnly("x.untested");
    }

    @Test
    void aStepThatEndsATestCountsBeforeItIsFinal() {
        publish(
                BRAND,
                PARTS.formatted(UNTESTED).replace("\"id\":\"test\",", "\"id\":\"test\",\"endedBy\":[\"receive\"],"));
        Batch pumps = pumps("24", 1);
        ADMIN.record("steps", test(pumps.all(), "24"));
        ADMIN.record("shipments", pumps.all().and("to", DEALER.party));

        DEALER.distributor.post("receipts", pumps.all()).expect(202);

        assertThat(DEALER.distributor.post("sales", sale(pumps, 0)).faults()).containsExactly("x.untested");
    }

    @Test
    void rulesKnowTheMarketAndSpeakOnTheConsumersPage() {
        publish(BRAND, PARTS.formatted("""
                {"id":"usa","at":["ship","sell"],"when":[["step.market","is","US"]],"effect":"warn","text":"Add the US manual."},
                {"id":"failed","at":["verdict"],"when":[["last.test.passed","is","no"]],"effect":"stop","text":{"en":"Do <b>not</b> use it.","zh":"请勿使用。"}}"""));
        TestPartner importer = BRAND.newPartner("Importer");
        importer.authorise(TestPartner.scope("receive").and("regions", List.of("US-TX", "MX")));
        Batch pumps = pumps("24", 4);
        ADMIN.record("steps", test(pumps.items(3, 3), "2"));

        assertThat(ADMIN.record("shipments", pumps.items(0, 0).and("to", importer.party))
                        .toString())
                .contains("x.usa");
        assertThat(ADMIN.record("shipments", pumps.items(1, 1).and("to", DEALER.party)))
                .doesNotContainKey("findings");
        assertThat(ADMIN.record("sales", pumps.items(2, 2).in("US-CA")).toString())
                .contains("x.usa");
        String page = "/01/" + pumps.gtin() + "/21/" + pumps.code(3);
        assertThat(ApiClient.VISITOR.get(page + "?lang=zh-CN").text()).contains("请勿使用。");
        assertThat(ApiClient.VISITOR.get(page + "?lang=en").text())
                .contains("Do &lt;b&gt;not&lt;/b&gt; use it.", "Pressure &lt;b&gt;test")
                .doesNotContain("<b>not", "<b>test");
        assertThat(pumps.verdict(0)).doesNotContainKey("findings");
    }

    @Test
    void twoBrandsWithTheSameIdsNeverMeet() {
        publish(BRAND, PARTS.formatted(UNTESTED));
        TestBrand rival = TestBrand.fresh("Tea");
        publish(rival, """
                {"format":1,"steps":[{"id":"test","label":"Tasting","fields":[{"id":"bar","type":"text","label":"Tea bar"}]}],"page":["last.test.bar"],
                "rules":[{"id":"untested","at":["ship"],"effect":"note","text":"Keep it dry."}]}""");
        Batch pumps = pumps("24", 2);
        Batch tins = rival.released(rival.product("Tea"), 2);
        TestPartner both = new TestPartner(
                rival, TestOrganisation.partner(APPLICATION, "Both", BRAND.organisation, rival.organisation));
        both.authorise(TestPartner.scope("receive", "observe"));

        assertThat(rival.admin
                        .record("shipments", tins.items(0, 0).and("to", both.party))
                        .toString())
                .contains("Keep it dry.");
        rival.admin.record("sales", sale(tins, 1));
        assertThat(ADMIN.post("shipments", pumps.all().and("to", DEALER.party))
                        .expect(422)
                        .text())
                .doesNotContain("dry");
        assertThat(ADMIN.get("steps").text() + ADMIN.get("rules").text())
                .contains("Pressure")
                .doesNotContain("Tasting", "dry");
        assertThat(rival.admin.get("steps").text() + rival.admin.get("rules").text())
                .contains("Tasting")
                .doesNotContain("Pressure");

        both.distributor.record("receipts", tins.items(0, 0));
        Map<Boolean, JsonObject> offered = both.distributor.list("steps").stream()
                .collect(Collectors.toMap(step -> step.getString("label").startsWith("Tasting · Tea"), step -> step));
        assertThat(both.distributor
                        .post("steps", asOffered(tins, offered.get(false)))
                        .faults())
                .containsExactly("packs.no-step");
        both.distributor.record("steps", asOffered(tins, offered.get(true)));
        assertThat(ApiClient.VISITOR
                        .get("/01/" + tins.gtin() + "/21/" + tins.code(0) + "?lang=en")
                        .text())
                .contains("Tasting")
                .doesNotContain("Pressure");
    }

    private static Body asOffered(Batch goods, @Nullable JsonObject offered) {
        JsonObject step = Objects.requireNonNull(offered);
        return goods.items(0, 0)
                .and("step", step.getString("step"))
                .and("attributes", Body.of(Reply.rows(step, "fields").getFirst().getString("name"), "5"));
    }

    @Test
    void aBadFileIsRefusedWithItsPlaceAndCauseAndChangesNothing() {
        Map<String, String> files = Map.of(
                "{\"format\":1,\n\"rules\":[}",
                "not valid JSON at line 2",
                PARTS.formatted(UNTESTED.replace("test.passed", "tset.passed")),
                "rules[1].require[1]: There is no “last.tset.passed”",
                PARTS.formatted(UNTESTED.replace("\"when\"", "\"wen\"")),
                "rules[1]: “wen” has no meaning",
                PARTS.formatted("").replace("\"bar\",\"label\":\"Test", "\"psi\",\"label\":\"Test"),
                "“test-bar” is published with another type, unit",
                "{\"format\":1,\"rules\":[" + UNTESTED + "]}",
                "requires something that takes nothing new",
                "{\"format\":1,\"name\":\"" + "x".repeat(300_000) + "\"}",
                "256 kB");

        files.forEach((file, cause) ->
                assertThat(ADMIN.post("rules/draft", file).expect(422).text()).contains(cause));

        assertThat(ADMIN.read("rules").getBoolean("hasDraft")).isFalse();
        BRAND.user.post("rules/draft", PARTS.formatted(UNTESTED)).expect(403);
    }

    @Test
    void whatAFileLacksIsClosedAndAnExportComesBackUnchanged() {
        Batch pumps = pumps("24", 1);
        publish(BRAND, "\uFEFF{\"format\":1}");

        assertThat(ADMIN.post("steps", test(pumps.all(), "24")).faults()).containsExactly("packs.no-step");
        assertThat(ADMIN.list("fields")).singleElement().matches(field -> field.getBoolean("retired"));
        ADMIN.post(
                        "rules/draft",
                        ADMIN.get("rules/versions/" + newestVersion().getInt("version"))
                                .text())
                .expect(200);
        assertThat(ADMIN.read("rules").getBoolean("hasDraft")).isFalse();
    }

    @Test
    void theUpgradeMakesVersionOneOfTheBrandsFields() throws IOException {
        TestBrand old = TestBrand.fresh("Old fields");
        String migration =
                Files.readString(Path.of("../../sql/src/main/resources/db/organisation/V148__own_rules.sql"));
        List<String> choices = List.of("say \"a\"", "c:\\new", "红 🍷", "x".repeat(60));
        // a later migration drops the table, so its rows come from a subquery
        String row =
                "SELECT ? AS place, ? AS id, ? AS target, ? AS type, ? AS label_en, ? AS label_zh, ? AS unit, ? COLLATE utf8mb4_unicode_ci AS choices, ? AS shown, ? AS retired";
        Sql rows = IntStream.range(0, 39)
                .mapToObj(one -> Sql.of(
                        row,
                        one + 1,
                        "n" + one,
                        "PRODUCT",
                        one == 0 ? "YES_NO" : "NUMBER",
                        "Size",
                        "Size",
                        one == 0 ? "" : "″",
                        "",
                        false,
                        true))
                .reduce(
                        Sql.of(
                                row,
                                0,
                                "version",
                                "LOT",
                                "CHOICE",
                                "A \"b\"",
                                "颜色",
                                "",
                                String.join("\n", choices),
                                true,
                                false),
                        (earlier, next) -> Sql.of("? UNION ALL ?", earlier, next));
        String[] statements =
                migration.substring(migration.indexOf("SET SESSION")).split(";\n", -1);
        TestSessions.inTransaction(old.organisation.id(), session -> {
            Sql.of(statements[0]).execute(session);
            return Sql.of(statements[1].replace("FROM brand_field", "FROM (?) brand_field"), rows)
                    .update(session);
        });

        List<JsonObject> fields = old.admin.list("fields");
        assertThat(fields).hasSize(40);
        assertThat(fields.getFirst())
                .isEqualTo(Body.of("id", "version")
                        .and("target", "LOT")
                        .and("type", "CHOICE")
                        .and("label", "A \"b\"")
                        .and("chineseLabel", "颜色")
                        .and("unit", "")
                        .and("choices", choices)
                        .and("shown", true)
                        .and("retired", false)
                        .json());
        assertThat(fields.getLast().toString()).contains("\"n38\"", "″", "\"shown\":false", "\"retired\":true");
    }

    @Test
    void aSaleCostsNoStatementForRulesAboutOtherSteps() {
        TestBrand plain = TestBrand.fresh("Plain");
        Batch goods = plain.released(plain.product("Valve"), 8);
        long without = fewestStatements(plain, goods, 0);

        publish(plain, PARTS.formatted(UNTESTED.replace(",\"sell\"", "")));

        assertThat(fewestStatements(plain, goods, 4)).isEqualTo(without);
    }

    /** The first ones fill caches. */
    private static long fewestStatements(TestBrand brand, Batch goods, int first) {
        SignedInUser seller = brand.organisation.person(Role.BRAND_ADMIN);
        return IntStream.range(first, first + 4)
                .mapToObj(index -> new SellGoodsCommand(
                        GoodsSelection.Codes.of(goods.code(index)),
                        new PlaceInput(TestPartner.REGION, ""),
                        Optional.empty()))
                .mapToLong(sale -> APPLICATION
                        .count(() -> APPLICATION.as(
                                seller,
                                () -> APPLICATION.the(MovementService.class).record(sale)))
                        .statements())
                .min()
                .orElseThrow();
    }

    @Test
    void aRuleAboutAProductOutlastsItsName() {
        Batch chargers = BRAND.released(BRAND.product("Charger 48 V, 2 A"), 1);
        assertThat(ADMIN.post("rules/draft", untestedNamed("Charger 36 V")).faults())
                .containsExactly("own-rules.unknown-product");

        publish(BRAND, untestedNamed("charger 48 V, 2 A"));
        ADMIN.record("products", Body.of("gtin", chargers.gtin()).and("name", "Quick charger"));

        assertThat(ADMIN.post("sales", sale(chargers, 0)).expect(422).text()).contains("x.untested");
    }

    @Test
    void aStoredRuleWithAFormerNameAppliesAgainAfterTheMigration() throws IOException {
        Batch packs = BRAND.released(BRAND.product("Pack 48V"), 1);
        ADMIN.record("products", Body.of("gtin", packs.gtin()).and("name", "Battery 48V"));
        publish(BRAND, PARTS.formatted(UNTESTED));
        int stored = newestVersion().getInt("version");
        execute(Sql.of("UPDATE rule_set SET content = ? WHERE number = ?", untestedNamed("Pack 48V"), stored));

        try (InputStream migration = Objects.requireNonNull(
                getClass().getResourceAsStream("/db/organisation/V183__products_in_rules.sql"))) {
            execute(Sql.of(new String(migration.readAllBytes(), StandardCharsets.UTF_8)));
        }
        // a start wakes the listeners; here another event does
        BRAND.released(packs.product(), 1);
        APPLICATION.settleAndPublish();

        assertThat(newestVersion().getInt("version")).isEqualTo(stored + 1);
        assertThat(newestVersion().getString("state")).isEqualTo("APPLIED");
        assertThat(ADMIN.post("sales", sale(packs, 0)).expect(422).text()).contains("x.untested");
    }

    @Test
    void aProductsValueIsPublicOnlyWhileItsFieldIsShown() throws IOException, InterruptedException {
        Batch pumps = pumps("4711", 1);
        APPLICATION.settleAndPublish();
        assertThat(pumps.verdict(0).toString()).doesNotContain("test-bar");
        assertThat(FactCheckers.run(pumps.verdict(0))).isNotEmpty().allMatch(said -> said.startsWith("0 "));

        publish(BRAND, PARTS.formatted("").replace("\"page\":[", "\"page\":[\"product.test-bar\","));
        APPLICATION.settleAndPublish();
        assertThat(pumps.verdict(0).getJsonObject("proof").getString("sheet")).contains("\"x.test-bar\":\"4711\"");

        publish(BRAND, PARTS.formatted(""));
        APPLICATION.settleAndPublish();
        describe(pumps.gtin(), "4712");
        APPLICATION.settleAndPublish();
        assertThat(pumps.verdict(0).toString()).doesNotContain("test-bar");
        assertThat(FactCheckers.run(pumps.verdict(0))).isNotEmpty().allMatch(said -> said.startsWith("0 "));
        assertThat(ADMIN.get("products").text()).contains("4712");
        assertThat(ADMIN.get("notices").text()).contains("security.values-withdrawn");
    }

    private static String untestedNamed(String product) {
        return PARTS.formatted(
                UNTESTED.replace("[\"product.test-bar\",\"set\"]", "[\"item.name\",\"is\",\"" + product + "\"]"));
    }

    private static void execute(Sql statement) {
        TestSessions.inTransaction(BRAND.organisation.id(), session -> statement.update(session));
    }

    private static void publish(TestBrand brand, String json) {
        TestRules.publish(brand.organisation.person(Role.BRAND_ADMIN), json);
    }

    private static JsonObject newestVersion() {
        return Reply.rows(ADMIN.read("rules"), "versions").getFirst();
    }

    private static String opened(String commitment) {
        return APPLICATION
                .the(Databases.class)
                .readOnly(
                        BRAND.organisation.id(),
                        () -> APPLICATION.the(CommitmentOpeningRepository.class).findAll(List.of(commitment)))
                .getFirst()
                .content();
    }

    private static Batch pumps(String testBar, int count) {
        Batch pumps = BRAND.released(BRAND.product("Pump"), count);
        describe(pumps.gtin(), testBar);
        return pumps;
    }

    private static void describe(String gtin, String testBar) {
        ADMIN.record(
                "products",
                Body.of("gtin", gtin).and("name", "Pump").and("attributes", Body.of("x.test-bar", testBar)));
    }

    private static Body test(Body goods, String bar) {
        return goods.and("step", "x.test").and("attributes", Body.of("x.bar", bar));
    }

    private static Body sale(Batch goods, int index) {
        return goods.items(index, index).in(TestPartner.REGION);
    }
}
