package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.flow.ChannelExportService;
import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.ChannelTableKind;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.monthly.MonthlyPdf;
import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.MonthlyReportService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A distiller whose dealers have one city each and record nothing. Each test has a dealer of its own. */
@Tag("deep-rest")
class CityDiversionIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Distiller");
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Consumers CONSUMERS = new Consumers(BRAND);
    private static final Texts CHINESE = Texts.in(Language.CHINESE);

    private static final String SHANTOU = "CN-4405";
    private static final String SHENZHEN = "CN-4403";
    private static final String LUOYANG = "CN-4103";
    private static final String ZHENGZHOU = "CN-4101";
    private static final String XINYANG = "CN-4115";
    private static final String YIBIN = "CN-5115";
    private static final String LUZHOU = "CN-5105";

    private final String product = BRAND.product("酱香酒 " + NUMBERS.incrementAndGet());
    private final TestPartner dealer = BRAND.newPartner("酒业 " + NUMBERS.incrementAndGet());

    @Test
    void fortyShantouBottlesInShenzhenRaiseOneStrongAlertThatNamesBothCities() throws IOException {
        authorise("CN-GD", SHANTOU);
        List<Batch> lots = Stream.generate(() -> shipped(12)).limit(4).toList();
        lots.forEach(lot -> locate(lot, 0, 9, SHENZHEN));
        locate(lots.getFirst(), 10, 11, SHANTOU);

        JsonObject alert = only();
        String path = "alerts/" + alert.getInt("id");
        assertThat(alert.getString("strength")).isEqualTo("STRONG");
        assertThat(alert.getString("what")).isEqualTo(dealer.organisation.name() + "的40件商品在广东省深圳市被扫码。");
        assertThat(reasons(alert)).contains("授权区域：广东省汕头市", "其中40件的地点来自手机定位");
        assertThat(fields(List.of(alert), "places", "divisions")).containsExactly("[CN-GD] [CN-4403]");
        assertThat(fields(BRAND.user.list(path + "/checks"), "region", "division", "checks"))
                .containsExactly("CN-GD CN-4403 40");
        assertThat(fields(BRAND.user.list(path + "/items"), "places", "divisions"))
                .hasSize(4)
                .containsOnly("[CN-GD] [CN-4403]");
        assertThat(BRAND.organisation.as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(UserNotificationReader.class).unseenBefore(Long.MAX_VALUE)))
                .anyMatch(notice -> notice.sentence(CHINESE).endsWith(" · 广东省汕头市 → 广东省深圳市）"));
        assertThat(text(BRAND.user
                        .get(path + "/evidence?lang=zh-CN")
                        .expect(200)
                        .bytes()))
                .contains("广东省汕头市", "广东省深圳市");

        assertThat(fields(channels("cities"), "division", "checks", "outside"))
                .containsExactly("CN-4403 40 40", "CN-4405 2 0");
        assertThat(fields(channels("city-flows"), "fromDivision", "toDivision", "outside"))
                .containsExactly("CN-4405 CN-4403 40");
        assertThat(fields(channels("flows"), "from", "to")).containsExactly("CN-GD CN-GD");
        assertThat(fields(channels("partners"), "outside", "placedItems", "topPlaces", "topAreas"))
                .containsExactly("40 42 [CN-GD] [CN-4403]");
        assertThat(csv(ChannelTableKind.CITY_FLOWS)).contains("广东省汕头市,CN-4405,广东省深圳市,CN-4403,40,0");

        MonthlyReport report = BRAND.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION.the(MonthlyReportService.class).read("", CHINESE));
        assertThat(report.channels().cities())
                .anyMatch(line ->
                        line.name().equals("广东省深圳市") && line.now().equals(new MonthlyReport.PlaceScans(40, 40, 40)));
        assertThat(report.channels().regions())
                .anyMatch(line -> line.name().equals("广东省") && line.now().outside() >= 40);
        assertThat(report.diversionSummary(CHINESE)).contains(dealer.organisation.name(), "广东省深圳市");
        assertThat(text(new MonthlyPdf(report, CHINESE).draw(APPLICATION.clock())))
                .contains("各城市", "广东省深圳市 40 (0)");
    }

    @Test
    void fiveGiftsInFiveProvincesRaiseNothingAndRankNobody() {
        authorise("CN-HN", "CN-4303");
        Batch bottles = shipped(5);
        List<String> cities = List.of("CN-BJ", "CN-3201", "CN-3301", "CN-3702", "CN-6101");
        IntStream.range(0, 5).forEach(item -> locate(bottles, item, item, cities.get(item)));

        assertThat(alerts()).isEmpty();
        assertThat(channels("partners")).isEmpty();
        assertThat(channels("cities")).as("the map has them").hasSize(5);
    }

    @Test
    void manyScatteredBottlesRaiseAWeakAlert() {
        authorise("CN-YN", "CN-5303");
        Batch bottles = shipped(20);
        List<String> cities = List.of("CN-2101", "CN-2201", "CN-2301", "CN-1401", "CN-1301");
        IntStream.range(0, 19).forEach(item -> locate(bottles, item, item, cities.get(item % 5)));
        assertThat(alerts()).isEmpty();

        locate(bottles, 19, 19, cities.getLast());
        assertThat(fields(alerts(), "strength", "items")).containsExactly("WEAK 20");
    }

    @Test
    void positionsInTheNextCityAreAWeakSignAndTypedPlacesCountInFull() {
        authorise("CN-SC", YIBIN);
        Batch bottles = shipped(40);
        locate(bottles, 0, 24, LUZHOU);
        assertThat(only().getString("strength")).isEqualTo("WEAK");

        IntStream.range(25, 35).forEach(item -> check(bottles, item, CheckLocation.named(LUZHOU), network()));
        assertThat(only().getString("strength")).isEqualTo("MEDIUM");
    }

    @Test
    void aPositionNearTheBorderOfTheTerritoryFits() {
        authorise("CN-SC", YIBIN);
        Batch bottles = shipped(10);
        IntStream.range(0, 10)
                .forEach(item -> check(bottles, item, CheckLocation.located(List.of(LUZHOU, YIBIN)), network()));

        assertThat(alerts()).isEmpty();
    }

    @Test
    void theCitiesOfAnotherProvinceAreOneDestinationAndTheDryRunFindsIt() {
        authorise("CN-JX", "CN-3607");
        List<Batch> lots = List.of(shipped(3), shipped(3));
        long before = divertedLots(3);
        locate(lots.getFirst(), 0, 2, "CN-3205");
        locate(lots.getLast(), 0, 0, "CN-3202");
        assertThat(alerts()).isEmpty();
        locate(lots.getLast(), 1, 1, "CN-3202");

        assertThat(only().getString("what")).endsWith("5件商品在江苏省苏州市、江苏省无锡市被扫码。");
        assertThat(divertedLots(3)).isEqualTo(before + 2);
        assertThat(divertedLots(1_000)).isZero();
    }

    @Test
    void onlyTheLastPlaceOfAConsumerCounts() {
        authorise("CN-SD", "CN-3706");
        Batch bottles = shipped(12);
        for (int item = 0; item < 12; item++) {
            String network = network();
            check(
                    bottles,
                    item,
                    item < 6 ? CheckLocation.located(List.of("CN-3717")) : CheckLocation.named("CN-SD"),
                    network);
            check(bottles, item, CheckLocation.named(item < 6 ? "CN-3706" : "CN-3713"), network);
        }

        assertThat(only().getString("what")).endsWith("6件商品在山东省临沂市被扫码。");
        assertThat(fields(channels("cities"), "division", "checks", "outside"))
                .containsExactlyInAnyOrder("CN-3713 6 6", "CN-3706 6 0");
    }

    @Test
    void aTerritoryThatIsCorrectedFromItsBeginningEndsTheAlert() {
        authorise("CN-AH", "CN-3402");
        locate(shipped(6), 0, 5, "CN-3412");
        assertThat(alerts()).hasSize(1);

        BRAND.admin.record(
                "partners/" + dealer.party + "/territories",
                Body.of("places", List.of("阜阳市")).and("from", 0));

        assertThat(alerts()).isEmpty();
        assertThat(channels("partners")).isEmpty();
    }

    @Test
    void aDealerThatWasNarrowedToACityWidensItNeitherByAReceiptNorBySales() {
        dealer.authorise(TestPartner.scope("receive", "sell").and("regions", List.of("CN-ZJ")));
        APPLICATION.clock().move(Duration.ofMinutes(1));
        BRAND.admin.record("partners/" + dealer.party + "/territories", Body.of("places", List.of("温州市")));
        Batch bottles = shipped(12);
        dealer.distributor.record("receipts", bottles.all().in("CN-ZJ"));
        dealer.distributor.record("sales", bottles.items(0, 5).in("浙江省嘉兴市"));

        IntStream.range(0, 6).forEach(item -> check(bottles, item, CheckLocation.NONE, network()));
        locate(bottles, 6, 11, "CN-3304");

        assertThat(fields(alerts(), "kind", "items"))
                .containsExactlyInAnyOrder("DIVERSION 12", "SOLD_OUTSIDE_TERRITORY 6");
        assertThat(fields(channels("city-flows"), "fromDivision", "toDivision")).containsExactly("CN-3303 CN-3304");
    }

    @Test
    void oneNetworkIsOneVoice() {
        authorise("CN-HA", LUOYANG);
        Batch bottles = shipped(25);
        String network = network();
        IntStream.range(0, 25).forEach(item -> check(bottles, item, CheckLocation.named(XINYANG), network));

        assertThat(only().getString("strength") + only().getString("partner")).isEqualTo("WEAK");
        assertThat(only().toString()).doesNotContain("洛阳");
        assertThat(channels("partners")).isEmpty();
    }

    @Test
    void bottlesThatTurnOutStolenEndTheAlertOfTheirDealer() {
        authorise("CN-HB", "CN-4205");
        Batch bottles = shipped(6);
        locate(bottles, 0, 5, "CN-3502");
        assertThat(only().getString("kind")).isEqualTo("DIVERSION");

        BRAND.user
                .post(
                        "goods-marks",
                        Body.of("mark", "STOLEN").and("by", "BATCH").and("goods", List.of(bottles.ref())))
                .expect(200);
        assertThat(only().getString("kind")).isEqualTo("LOST_GOODS_CHECKED");
    }

    @Test
    void theCitiesOfOneProvinceAreOnePlaceInTheScoreOfACode() {
        authorise("CN-HA", LUOYANG);
        Batch bottles = shipped(1);
        Stream.of(LUOYANG, ZHENGZHOU, XINYANG, "CN-4102", "CN-4104", "CN-4105", "CN-4106")
                .forEach(city -> locate(bottles, 0, 0, city));

        assertThat(fields(alerts(), "kind", "strength", "places")).containsExactly("COPY WEAK [CN-HA]");
    }

    @Test
    void aTestPurchaseInAnotherCityDoesNotFit() {
        authorise("CN-GD", SHANTOU);
        Batch bottles = shipped(1);
        Body scan = Body.of("code", bottles.code(0)).and("region", "CN-GD");
        assertThat(Stream.of("汕头市", "潮州市", "深圳市")
                        .map(city -> BRAND.user
                                .post("visits/scans", scan.and("city", city))
                                .expect(200)
                                .object()
                                .getString("sign")))
                .containsExactly("FITS", "OUTSIDE", "OUTSIDE");

        Body purchase = Body.of("seller", "华强烟酒").and("bought", true).and("codes", List.of(bottles.code(0)));
        BRAND.user
                .post("visits", purchase.and("region", "CN-GD").and("city", "深圳市"))
                .expect(201);
        assertThat(only().getString("what")).contains("华强烟酒", "广东省深圳市");
        assertThat(reasons(only())).contains("不在授权区域内：1");
    }

    private void authorise(String province, String city) {
        dealer.authorise(TestPartner.scope("receive", "sell")
                .and("regions", List.of(province))
                .and("territory", List.of(city)));
    }

    private Batch shipped(int count) {
        Batch bottles = BRAND.released(product, count);
        dealer.expects(bottles.all());
        return bottles;
    }

    private static String network() {
        return CONSUMERS.network();
    }

    private static void locate(Batch batch, int first, int last, String city) {
        CONSUMERS.check(batch, first, last, CheckLocation.located(List.of(city)));
    }

    private static void check(Batch batch, int item, CheckLocation location, String address) {
        CONSUMERS.check(batch, item, address, location);
    }

    private List<JsonObject> alerts() {
        APPLICATION.deliverEvents();
        return BRAND.user.list("alerts?lang=zh-CN").stream()
                .filter(alert -> alert.getString("product").equals(product))
                .toList();
    }

    private JsonObject only() {
        List<JsonObject> open = alerts();
        assertThat(open).hasSize(1);
        return open.getFirst();
    }

    private List<JsonObject> channels(String table) {
        return BRAND.user.list("channels/" + table + "?product=" + product);
    }

    private String csv(ChannelTableKind table) {
        ChannelMapFilter filter = new ChannelMapFilter(ChannelMapFilter.USUAL_DAYS, new ProductId(product), "", "");
        return BRAND.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION.the(ChannelExportService.class).csv(table, filter, Language.CHINESE));
    }

    private static long divertedLots(int items) {
        Body thresholds = Body.of("alertPoints", 35)
                .and("amberPoints", 50)
                .and("redByHand", false)
                .and("divertedItems", items)
                .and("divertedPercent", 20);
        return BRAND.admin
                .post("thresholds/dry-runs", thresholds)
                .expect(200)
                .object()
                .getInt("divertedLots");
    }

    private static List<String> reasons(JsonObject alert) {
        return Reply.rows(alert, "reasons").stream()
                .map(reason -> reason.getString("text"))
                .toList();
    }

    /** These fields of each row, separated by spaces. */
    private static List<String> fields(List<JsonObject> rows, String... names) {
        return rows.stream()
                .map(row -> String.join(
                        " ",
                        Stream.of(names)
                                .map(name -> String.valueOf(row.get(name)).replace("\"", ""))
                                .toList()))
                .toList();
    }

    private static String text(byte[] file) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(file)) {
            return new PDFTextStripper().getText(pdf);
        }
    }
}
