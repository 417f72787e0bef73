package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.MonthlyReportService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.AtOnce;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.OwnerKey;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bottles go to a silent dealer for Shantou. Drinkers open them, and strangers meet them again. */
@Tag("deep-rest")
class OpenedBottlesIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Distiller");
    private static final String SHANTOU = "near=CN-4405";
    private static final String BLUE = "class=\"verdict blue\"";
    private static final String AMBER = "class=\"verdict amber\"";

    private static final TestPartner DEALER = dealer("Golden Leaf");

    private final String product = BRAND.product("Baijiu");

    private static TestPartner dealer(String name) {
        TestPartner dealer = BRAND.newPartner(name);
        dealer.authorise(TestPartner.scope("receive", "sell")
                .and("regions", List.of("CN-GD"))
                .and("territory", List.of("汕头市")));
        return dealer;
    }

    private Batch shipped(TestPartner dealer, int count) {
        watch(true);
        Batch bottles = BRAND.released(product, count);
        BRAND.hiddenCodes(bottles);
        dealer.expects(bottles.all().in("CN-SC").and("city", "泸州市"));
        return bottles;
    }

    @Test
    void twentyAtOnceGiveOneRecordAndOneVoucher() throws Exception {
        Batch bottles = shipped(DEALER, 1);
        BRAND.offerVouchers(bottles, "A", "B", "C");
        List<ApiClient> table = Stream.generate(Drinker::new)
                .limit(20)
                .map(guest -> {
                    guest.scansCap(bottles, 0);
                    return guest.browser();
                })
                .toList();

        List<String> pages = AtOnce.each(
                table,
                guest -> guest.send("POST", "/h/" + bottles.code(0), "application/x-www-form-urlencoded", SHANTOU)
                        .text());

        assertThat(pages)
                .as("only the browser that opened it sees the voucher")
                .filteredOn(page -> page.contains(bottles.ref() + "-"))
                .singleElement()
                .asString()
                .contains(bottles.ref() + "-A", " in Shantou");
        assertThat(VerdictCheckers.accept(bottles, 0)).isEqualTo("OPENED");
        assertThat(bottles.acts(0)).containsExactly("release", "ship", "observe");
        assertThat(events("item.opened", bottles)).isEqualTo(1);
        assertThat(events("voucher.given", bottles)).isEqualTo(1);
    }

    @Test
    void aDayLaterAStrangerReadsAmberAndTheBrandIsAlerted() throws Exception {
        Batch bottles = shipped(DEALER, 1);
        BRAND.offerVouchers(bottles, "A", "B");
        String outer = "/c/" + bottles.code(0);
        Drinker first = new Drinker();
        String form = first.scansCap(bottles, 0);
        first.page(first.presses(form, SHANTOU));
        assertThat(new Drinker().opens(outer)).as("at the same table").contains(BLUE, "Opened on");

        aDayPasses();
        assertThat(first.scansCap(bottles, 0)).contains(BLUE, "It was opened with this browser.");
        assertThat(first.page(first.presses(form, ""))).contains(bottles.ref() + "-A");
        assertThat(alerts(bottles)).isEmpty();

        aDayPasses();
        Drinker stranger = new Drinker();
        assertThat(stranger.opens(outer + "?lang=zh-CN"))
                .contains(AMBER, "在汕头市开封", "report-now")
                .doesNotContain("voucher-offer");
        assertThat(alerts(bottles)).singleElement().satisfies(alert -> {
            assertThat(alert.getString("kind")).isEqualTo("REFILL");
            assertThat(alert.getString("strength")).isEqualTo("WEAK");
            assertThat(alert.toString()).contains("Checked after it was opened").doesNotContain("Golden Leaf");
        });
        assertThat(stranger.scansCap(bottles, 0)).contains(AMBER).doesNotContain("use-hidden");
        assertThat(stranger.page(stranger.presses(form, "")))
                .contains(AMBER)
                .doesNotContain(bottles.ref() + "-A", bottles.ref() + "-B");
        assertThat(alerts(bottles).getFirst().toString()).contains("WEAK", "Golden Leaf", "opened-code-used");
        stranger.opens(outer + "?near=CN-4403");
        assertThat(alerts(bottles).getFirst().getString("strength"))
                .as("in another prefecture")
                .isEqualTo("MEDIUM");

        assertThat(VerdictCheckers.accept(bottles, 0)).isEqualTo("OPENED");
        assertThat(BRAND.user
                        .post("visits/scans", Body.of("code", bottles.code(0)))
                        .object()
                        .getString("sign"))
                .isEqualTo("OPENED");
    }

    @Test
    void aBuyerWhoRegistersFirstOrDrinksElsewhereGetsTheVoucher() {
        Batch bottles = shipped(DEALER, 2);
        BRAND.offerVouchers(bottles, "A", "B");
        DEALER.distributor.record("receipts", bottles.all().in("CN-GD"));
        DEALER.distributor.record("sales", bottles.items(0, 0).in("CN-GD"));
        OwnerKey.claimed(bottles.code(0), Drinker.hiddenCode(bottles, 0));

        Drinker buyer = new Drinker();
        assertThat(buyer.opens("/c/" + bottles.code(0))).contains("to-voucher");
        String form = buyer.opens("/h/" + bottles.code(0));
        assertThat(buyer.page(buyer.presses(form, "inner=" + Drinker.hiddenCode(bottles, 0) + "&" + SHANTOU)))
                .contains(bottles.ref() + "-A");
        assertThat(new Drinker().opens("/c/" + bottles.code(0))).doesNotContain("to-voucher");
        assertThat(new Drinker().opens("/c/" + bottles.code(1) + "?near=CN-4301"))
                .contains("voucher-offer");
    }

    @Test
    void aFarStrangerIsWarnedAtOnceAndNoOtherBrowserSeesTheVoucher() {
        Batch bottles = shipped(DEALER, 1);
        BRAND.offerVouchers(bottles, "A", "B");
        Drinker first = new Drinker();
        String form = first.scansCap(bottles, 0);
        assertThat(first.page(first.presses(form, SHANTOU))).contains(bottles.ref() + "-A", "?claim=yes");

        Drinker stranger = new Drinker();
        assertThat(stranger.scansCap(bottles, 0)).contains(BLUE).doesNotContain("to-voucher", "use-hidden");
        assertThat(stranger.page(stranger.presses(form, ""))).doesNotContain(bottles.ref() + "-");
        assertThat(stranger.opens("/c/" + bottles.code(0) + "?" + SHANTOU)).contains(BLUE);
        assertThat(alerts(bottles)).isEmpty();

        assertThat(stranger.opens("/c/" + bottles.code(0) + "?near=CN-2301")).contains(AMBER, "report-now");
        assertThat(alerts(bottles)).map(alert -> alert.getString("kind")).contains("REFILL");
    }

    @Test
    void aCapLooksGoodOnlyOnceItIsCheckedAndAForeignOneLeadsToAReport() {
        Batch bottles = shipped(DEALER, 2);
        Drinker drinker = new Drinker();

        String form = drinker.opens("/h/" + bottles.code(0) + Drinker.hiddenCode(bottles, 1));

        assertThat(form).contains("class=\"verdict grey\"", "The hidden code is not checked yet.");
        assertThat(drinker.presses(form, SHANTOU).expect(422).text())
                .contains("does not belong to this item", "report-now")
                .doesNotContain("use-hidden");
    }

    @Test
    void aPlaceThatTheScriptFoundIsShownBeforeItIsPublished() {
        Batch bottles = shipped(DEALER, 1);
        Drinker drinker = new Drinker();

        String question = drinker.page(drinker.presses(drinker.scansCap(bottles, 0), "near=MY-01&unseen=true"));

        assertThat(question).contains("Everybody will read that it was opened in Johor, Malaysia.");
        assertThat(events("item.opened", bottles)).isZero();
        assertThat(drinker.page(drinker.presses(question, "city=Hamburg"))).contains(" in Hamburg.");
    }

    @Test
    void aStolenBottleIsNeitherOpenedNorRegistered() {
        Batch bottles = shipped(DEALER, 2);
        String form = new Drinker().scansCap(bottles, 1).replace(bottles.code(1), bottles.code(0));
        BRAND.user.post(
                "goods-marks", Body.of("mark", "STOLEN").and("by", "CODES").and("goods", List.of(bottles.code(0))));
        Drinker drinker = new Drinker();

        assertThat(drinker.scansCap(bottles, 0))
                .contains("class=\"verdict red\"", "report-now")
                .doesNotContain("use-hidden", "#claim/", "?claim=", "to-opened");
        drinker.presses(form, SHANTOU);
        assertThat(events("item.opened", bottles)).isZero();
    }

    @Test
    void threeRefillsOfOneDealerAreAMediumAlert() {
        Batch bottles = shipped(dealer("Refiller"), 3);
        IntStream.range(0, 3).forEach(index -> open(bottles, index, SHANTOU));
        aDayPasses();
        IntStream.range(0, 3).forEach(index -> new Drinker().scansCap(bottles, index));
        assertThat(alerts(bottles))
                .map(alert -> alert.getString("strength"))
                .containsExactlyInAnyOrder("WEAK", "WEAK", "MEDIUM");
    }

    @Test
    void aGetOrAPreviewOrAWrongCodeOpensNothing() {
        Batch bottles = shipped(DEALER, 2);
        BRAND.offerVouchers(bottles, "A");
        String cap = Drinker.capPath(bottles, 0);
        ApiClient.VISITOR.with("User-Agent", "facebookexternalhit/1.1").get(cap).expect(303);
        ApiClient.VISITOR.send("HEAD", cap).expect(303);
        Drinker drinker = new Drinker();
        String form = drinker.opens(cap);
        drinker.opens("/h/" + bottles.code(0) + "?" + SHANTOU + "&inner=" + Drinker.hiddenCode(bottles, 0));
        assertThat(drinker.presses(form, "inner=" + Drinker.hiddenCode(bottles, 1))
                        .expect(422)
                        .text())
                .contains("not the hidden code of this item");

        APPLICATION.settleAndPublish();
        assertThat(bottles.state(0)).isEqualTo("OPEN");
        assertThat(bottles.acts(0)).doesNotContain("observe");
        assertThat(events("voucher.given", bottles)).isZero();
    }

    @Test
    void aPrintedLabelIsOpenedByTypingAndAnUnknownCityLosesNothing() throws Exception {
        Batch bottles = shipped(DEALER, 2);
        Drinker drinker = new Drinker();
        assertThat(drinker.opens("/c/" + bottles.code(0))).contains("to-opened");
        String form = drinker.opens("/h/" + bottles.code(0));
        String hidden = Drinker.hiddenCode(bottles, 0);
        assertThat(drinker.presses(form, "inner=" + hidden + "&city=Qqqq")
                        .expect(422)
                        .text())
                .contains("role=\"alert\"", "value=\"" + hidden);
        assertThat(drinker.page(drinker.presses(
                        form, "inner=" + hidden + "&city=" + URLEncoder.encode("潮南区", StandardCharsets.UTF_8))))
                .contains(BLUE, " in Shantou.")
                .doesNotContain("Chaonan");

        assertThat(open(bottles, 1, "city=")).as("without a place").containsPattern("Opened on [^<]*\\d{4}\\.<");
        assertThat(VerdictCheckers.accept(bottles, 1)).isEqualTo("OPENED");
    }

    @Test
    void reportsCountItAsSoldThereAndASaleIsStillPossibleAndNotCountedTwice() throws Exception {
        TestPartner dealer = dealer("Counted");
        Batch bottles = shipped(dealer, 3);
        open(bottles, 0, "near=CN-4101");
        open(bottles, 1, "near=CN-4101");
        APPLICATION.settleAndPublish();
        dealer.distributor.record("receipts", bottles.all().in("CN-GD"));
        dealer.distributor.record("sales", bottles.items(1, 2).in("CN-GD"));

        // other tests move the clock, so the brand may have a finished month
        MonthlyReportService monthlyReportService = APPLICATION.the(MonthlyReportService.class);
        MonthlyReport report = BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> monthlyReportService.read(
                        monthlyReportService.choices().getFirst().toString(), Texts.in(Language.CHINESE)));
        assertThat(report.channels().cities())
                .filteredOn(line -> line.name().equals("河南省郑州市"))
                .singleElement()
                .extracting(MonthlyReport.Line::now)
                .isEqualTo(new MonthlyReport.PlaceScans(2, 2, 2, 2));
        assertThat(report.channels().regions())
                .filteredOn(line -> line.name().equals("河南省"))
                .map(line -> line.now().opened())
                .containsExactly(2L);
        assertThat(report.partners())
                .filteredOn(line -> line.name().startsWith("Counted"))
                .map(line -> line.now().measures().sold())
                .containsExactly(3L);

        assertThat(VerdictCheckers.accept(bottles, 1)).isEqualTo("SOLD");
        aDayPasses();
        assertThat(new Drinker().opens("/c/" + bottles.code(1))).contains(AMBER, "Opened on", "Sold on");
    }

    @Test
    void aWithdrawnRecordWarnsNobodyAndTheNextUseIsTheFirst() throws Exception {
        Batch bottles = shipped(DEALER, 1);
        open(bottles, 0, "near=CN-4403");
        aDayPasses();
        new Drinker().opens("/c/" + bottles.code(0));
        assertThat(alerts(bottles)).hasSize(1);
        assertThat(withdraw(TestBrand.shared(), bottles)).as("by another brand").isFalse();
        assertThat(withdraw(BRAND, bottles)).isTrue();

        assertThat(VerdictCheckers.accept(bottles, 0)).isEqualTo("OPEN");
        assertThat(alerts(bottles)).isEmpty();
        assertThat(new Drinker().opens("/c/" + bottles.code(0) + "?near=CN-4403"))
                .as("the place of opening is no part of the channel")
                .contains("Meant for sale in another region", "Record of opening withdrawn");
        assertThat(open(bottles, 0, SHANTOU)).contains(BLUE, " in Shantou");
    }

    @Test
    void theChainStandsInForARowThatARestoreLost() {
        Batch bottles = shipped(DEALER, 1);
        open(bottles, 0, SHANTOU);
        aDayPasses();
        TestSessions.inTransaction(
                BRAND.organisation.id(),
                session -> Sql.of("DELETE FROM unsealing WHERE ref = ?", bottles.ref())
                        .update(session));
        assertThat(new Drinker().opens("/c/" + bottles.code(0))).contains(AMBER, " in Shantou");
    }

    @Test
    void withoutTheSettingNothingIsOpenedAndEarlierVouchersCountOnceItIsOn() {
        Batch bottles = shipped(DEALER, 2);
        watch(false);
        BRAND.offerVouchers(bottles, "A", "B");
        assertThat(open(bottles, 0, SHANTOU)).contains(bottles.ref() + "-A");
        assertThat(bottles.state(0)).isEqualTo("OPEN");

        watch(true);
        assertThat(new Drinker().opens("/c/" + bottles.code(0))).contains(AMBER, "This item was opened earlier.");
        assertThat(bottles.state(1)).isEqualTo("OPEN");
    }

    @Test
    void anUnreleasedItemOnlyAlertsTheBrand() {
        watch(true);
        Batch bottles = BRAND.issued(product, 1);
        assertThat(open(bottles, 0, SHANTOU)).contains("NOT_RELEASED");
        assertThat(alerts(bottles)).map(alert -> alert.getString("kind")).containsExactly("UNRELEASED_REGISTRATION");
        assertThat(events("item.opened", bottles)).isZero();
    }

    private void watch(boolean watched) {
        assertThat(BRAND.organisation.as(
                        Role.BRAND_ADMIN,
                        () -> APPLICATION
                                .the(OpenedItemSettingService.class)
                                .setWatched(new ProductId(product), watched)))
                .isTrue();
    }

    private static boolean withdraw(TestBrand brand, Batch bottles) {
        return brand.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(OpenedItemSettingService.class).withdraw(new BatchRef(bottles.ref()), 0));
    }

    private static String open(Batch bottles, int index, String place) {
        Drinker drinker = new Drinker();
        return drinker.page(drinker.presses(drinker.scansCap(bottles, index), place));
    }

    private static void aDayPasses() {
        APPLICATION.settleAndPublish();
        APPLICATION.clock().move(Duration.ofDays(1));
        APPLICATION.settleAndPublish();
    }

    private static List<JsonObject> alerts(Batch bottles) {
        APPLICATION.settle();
        return BRAND.admin.list("alerts").stream()
                .filter(alert -> alert.toString().contains(bottles.ref()))
                .toList();
    }

    private static long events(String type, Batch bottles) {
        return Pattern.compile("\"(batch|item)\":\"" + bottles.ref())
                .matcher(BRAND.admin.get("events?type=" + type).expect(200).text())
                .results()
                .count();
    }
}
