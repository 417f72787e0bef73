package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.consumer.availability.RestoreGapRepository;
import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.leaving.DataExportService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.DatabaseOutage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.entry.OwnerSignedStatement;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipFile;
import org.assertj.core.api.SoftAssertions;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the live page of each state and mark with the page without a database, and with the exported site. */
@Tag("deep-app")
class WarningsEverywhereIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final List<String> CALMEST_FIRST = List.of("green", "blue", "grey", "amber", "red");

    /** @param live the state and colour that the live page must have */
    private record Scene(String name, String code, String live) {}

    private record Card(String state, String colour, String headline, String text) {
        static Card in(String html) {
            Element card = Jsoup.parse(html).expectFirst("[data-state], .verdict");
            return new Card(
                    card.attr("data-state"),
                    card.expectFirst(".verdict").className().replace("verdict ", ""),
                    card.select("h1").text(),
                    card.text());
        }

        int gravity() {
            return CALMEST_FIRST.indexOf(colour);
        }
    }

    private final List<Scene> scenes = new ArrayList<>();

    @AfterEach
    void forgetTheRestore() {
        TestSessions.inControlTransaction(session -> {
            Sql.of("DELETE FROM restore_gap").execute(session);
            return true;
        });
        APPLICATION.the(ScanVerdictService.class).readRestores();
    }

    @Test
    void noStateOrMarkIsCalmerWithoutTheLiveService() throws Exception {
        TestBrand brand = TestBrand.fresh("Warner");
        String product = brand.product("Reserve");
        expired(brand, product);
        beforeTheSale(brand, product);
        afterTheSale(brand, product);
        marks(brand, product);
        checksAndOpenings(brand);
        scene("unknown", Batch.UNKNOWN_CODE, "UNKNOWN red");
        scene("mistyped", brand.issued(product, 1).mistyped(0), "MISTYPED grey");

        compare(brand);
    }

    @Test
    void aBrandWhoseLicenceHasEndedKeepsItsWarningsOnItsSite() throws Exception {
        TestBrand brand = TestBrand.licensed("Leaver", 100, Duration.ofHours(1));
        Batch wine = brand.released(brand.product("Last"), 3);
        markCode(brand, wine.code(1), CodeCopyMark.COPIED);
        markGoods(brand, wine.code(2), GoodsMarkKind.STOLEN);
        APPLICATION.clock().move(Duration.ofHours(2));
        APPLICATION.settleAndPublish();

        assertThat(wine.state(0)).isEqualTo("RETIRED");
        try (ZipFile export = export(brand);
                SiteVisitor site = new SiteVisitor(export)) {
            assertThat(Card.in(site.verdict(wine.code(0), "en")).colour()).isEqualTo("blue");
            assertThat(Card.in(site.verdict(wine.code(1), "en")).headline()).contains("found copies");
            Card stolen = Card.in(site.verdict(wine.code(2), "zh-CN"));
            assertThat(stolen.colour()).isEqualTo("red");
            assertThat(stolen.text()).contains("不在证明范围内");
        }
    }

    @Test
    void anItemThatMayHaveLostAWarningIsInDoubtForProgramsCheckersAndTheSite() throws Exception {
        TestBrand brand = TestBrand.fresh("Restored");
        Batch wine = brand.released(brand.product("Doubted"), 1);
        APPLICATION.settleAndPublish();
        assertThat(wine.verdict(0).getString("assessment")).isEqualTo("CLEAR");
        assertThat(FactCheckers.run(wine.verdict(0))).noneMatch(said -> said.contains("warning:"));

        long backup = APPLICATION.clock().millis();
        APPLICATION.clock().move(Duration.ofSeconds(2));
        APPLICATION.the(Databases.class).inControlTransaction(() -> {
            APPLICATION
                    .the(RestoreGapRepository.class)
                    .store(new RestoreDataGap(backup, APPLICATION.clock().millis(), true, Set.of()));
            return true;
        });
        APPLICATION.the(ScanVerdictService.class).readRestores();

        assertThat(wine.verdict(0).getString("assessment")).isEqualTo("DOUBT");
        assertThat(FactCheckers.run(wine.verdict(0)))
                .isNotEmpty()
                .allMatch(said -> said.contains("warning: The server states a doubt"));
        try (ZipFile export = export(brand);
                SiteVisitor site = new SiteVisitor(export)) {
            assertThat(Card.in(site.verdict(wine.code(0), "en")).text()).contains("a warning may be missing");
        }
    }

    private void scene(String name, String code, String live) {
        scenes.add(new Scene(name, code, live));
    }

    private void expired(TestBrand brand, String product) {
        Batch wine = brand.issued(product, 1);
        LocalDate tomorrow = LocalDate.ofInstant(APPLICATION.clock().instant(), ZoneOffset.UTC)
                .plusDays(1);
        assertThat(brand.admin
                        .post(
                                "lots",
                                Body.of("product", product).and("lot", "L1").and("expires", tomorrow.toString()))
                        .status())
                .isBetween(200, 202);
        APPLICATION.settleAndPublish();
        brand.admin.record("releases", wine.all().in("FR-GES").and("lot", "L1"));
        APPLICATION.clock().move(Duration.ofDays(3));
        APPLICATION.settleAndPublish();
        scene("expired", wine.code(0), "MISMATCH amber");
    }

    private void beforeTheSale(TestBrand brand, String product) {
        Batch wine = brand.issued(product, 6);
        brand.admin.record("releases", wine.items(0, 3).in("FR-GES"));
        scene("released", wine.code(0), "OPEN blue");
        brand.partner().expects(wine.items(1, 2));
        brand.partner()
                .distributor
                .record(
                        "receipts",
                        Body.codes(wine.code(1))
                                .and("missing", List.of(wine.code(2)))
                                .and("count", true)
                                .in(TestPartner.REGION));
        scene("missing", wine.code(2), "MISMATCH amber");
        brand.approved("recalls", wine.items(3, 3).and("reason", "It may burst").and("remedy", "Bring it back"));
        scene("recalled", wine.code(3), "RECALLED red");
        scene("not released", wine.code(4), "NOT_RELEASED red");
        brand.admin.record(
                "batches/" + wine.ref() + "/cancellations", Body.of("first", 5).and("last", 5));
        scene("cancelled", wine.code(5), "CANCELLED red");
    }

    private void afterTheSale(TestBrand brand, String product) {
        Batch wine = brand.released(product, 4);
        brand.hiddenCodes(wine);
        brand.admin.record("sales", wine.all().in("FR-GES"));
        scene("sold", wine.code(0), "SOLD blue");
        OwnerScenes.registers(wine.code(1));
        scene("owned", wine.code(1), "SOLD amber");
        TestOwner.done(OwnerScenes.registers(wine.code(2)).say(OwnerSignedStatement.Kind.STOLEN));
        scene("stolen from its owner", wine.code(2), "STOLEN red");
        markCode(brand, wine.code(3), CodeCopyMark.COPIED);
        scene("sold, code COPIED", wine.code(3), "SOLD red");
    }

    /** The switches make a new mark fail to compile until it has its scene. */
    private void marks(TestBrand brand, String product) {
        Batch goods = brand.released(product, GoodsMarkKind.values().length);
        int index = 0;
        for (GoodsMarkKind mark : EnumSet.complementOf(EnumSet.of(GoodsMarkKind.NONE))) {
            markGoods(brand, goods.code(index), mark);
            scene(
                    "goods " + mark,
                    goods.code(index++),
                    switch (mark) {
                        case LOST, STOLEN -> "MISMATCH red";
                        case TESTER, NONE -> "OPEN blue";
                    });
        }
        Batch codes = brand.released(product, CodeCopyMark.values().length);
        index = 0;
        for (CodeCopyMark mark : EnumSet.complementOf(EnumSet.of(CodeCopyMark.NONE))) {
            markCode(brand, codes.code(index), mark);
            scene(
                    "code " + mark,
                    codes.code(index++),
                    switch (mark) {
                        case COPIED -> "REPEATED red";
                        case SHOWN_IN_PUBLIC -> "OPEN grey";
                        case EXPLAINED, NONE -> "OPEN blue";
                    });
        }
    }

    private void checksAndOpenings(TestBrand brand) throws IOException {
        String product = brand.product("Sealed");
        brand.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(OpenedItemSettingService.class).setWatched(new ProductId(product), true));
        Batch wine = brand.released(product, 2);
        brand.hiddenCodes(wine);
        Drinker drinker = new Drinker();
        drinker.presses(drinker.scansCap(wine, 0), "near=CN-4405");
        String page = ApiClient.VISITOR
                .send("HEAD", "/01/" + wine.gtin() + "/21/" + wine.code(1))
                .http()
                .uri()
                .toString();
        for (int person = 11; person <= 16; person++) {
            ConsumerDevice.in(person).asks("GET", page);
        }
        APPLICATION.deliverEvents();
        APPLICATION.settleAndPublish();
        APPLICATION.clock().move(Duration.ofDays(1));
        APPLICATION.settleAndPublish();
        scene("opened by others", wine.code(0), "OPENED amber");

        List<String> regions = List.of("DE-HH", "SE-AB", "DE-BY");
        for (int person = 1; person <= 6; person++) {
            ConsumerDevice.in(person).asks("GET", page + "?region=" + regions.get(person % regions.size()));
        }
        APPLICATION.deliverEvents();
        scene("checked by many", wine.code(1), "REPEATED amber");
    }

    private static void markGoods(TestBrand brand, String code, GoodsMarkKind mark) {
        brand.admin
                .post(
                        "goods-marks",
                        Body.of("mark", mark.name()).and("by", "CODES").and("goods", List.of(code)))
                .expect(200);
    }

    private static void markCode(TestBrand brand, String code, CodeCopyMark mark) {
        brand.admin
                .post("marks", Body.of("item", code).and("mark", mark.name()).and("words", "Seen"))
                .expect(204);
    }

    private void compare(TestBrand brand) throws Exception {
        APPLICATION.settleAndPublish();
        List<Card> live = pages();
        List<Card> withoutDatabase = pagesInAnOutage(brand);
        SoftAssertions softly = new SoftAssertions();
        try (ZipFile export = export(brand);
                SiteVisitor site = new SiteVisitor(export)) {
            for (int at = 0; at < scenes.size(); at++) {
                Scene scene = scenes.get(at);
                Card shown = live.get(at);
                Card away = withoutDatabase.get(at);
                Card exported = Card.in(site.verdict(scene.code(), "en"));
                System.out.printf(
                        "warnings: %-22s live %-5s  no database %-5s %-12s  site %s%n",
                        scene.name(), shown.colour(), away.colour(), away.state(), exported.colour());
                softly.assertThat(shown.state() + " " + shown.colour())
                        .as(scene.name())
                        .isEqualTo(scene.live());
                compareOutage(softly, scene, shown, away);
                compareSite(softly, scene, shown, exported);
            }
        }
        softly.assertAll();
    }

    /** An amber warning is known from the code's last check; a red one must not depend on that. */
    private static void compareOutage(SoftAssertions softly, Scene scene, Card live, Card away) {
        softly.assertThat(away.gravity())
                .as("%s without the database", scene.name())
                .isGreaterThanOrEqualTo(live.gravity());
        if (live.colour().equals("red")) {
            softly.assertThat(away.state()).as(scene.name()).isNotEqualTo("UNAVAILABLE");
        } else if (live.colour().equals("amber")) {
            softly.assertThat(away.text()).as(scene.name()).contains("this code had a warning");
        }
    }

    private static void compareSite(SoftAssertions softly, Scene scene, Card live, Card exported) {
        softly.assertThat(exported.gravity()).as("%s on the site", scene.name()).isGreaterThanOrEqualTo(live.gravity());
        softly.assertThat(exported.text())
                .as(scene.name())
                .doesNotContain("does not match its proof", "could not be loaded");
        if (List.of("OPENED", "MISMATCH", "REPEATED").contains(live.state())) {
            softly.assertThat(exported.headline()).as(scene.name()).isEqualTo(live.headline());
            softly.assertThat(exported.text()).as(scene.name()).contains("The proof does not cover them");
        }
    }

    /** Asks as a program, whose visits are not counted as checks. */
    private List<Card> pages() {
        ApiClient reader = ApiClient.VISITOR.with("Accept", "text/html").with("User-Agent", "examplebot/1.0");
        return scenes.stream()
                .map(scene -> Card.in(reader.get("/c/" + scene.code()).text()))
                .toList();
    }

    private List<Card> pagesInAnOutage(TestBrand brand) throws Exception {
        APPLICATION.clock().move(Duration.ofMinutes(3));
        APPLICATION.loadWarnings();
        pages();
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (DatabaseOutage outage = new DatabaseOutage(brand.organisation.id())) {
            return pages();
        }
    }

    private static ZipFile export(TestBrand brand) throws IOException {
        DataExportService dataExportService = APPLICATION.the(DataExportService.class);
        APPLICATION.settleAndPublish();
        brand.organisation.as(Role.BRAND_ADMIN, dataExportService::askWithSite);
        brand.approve(brand.secondAdmin.list("approvals").getFirst().getString("id"));
        return new ZipFile(brand.organisation
                .as(Role.BRAND_ADMIN, dataExportService::fetch)
                .orElseThrow()
                .file()
                .toFile());
    }
}
