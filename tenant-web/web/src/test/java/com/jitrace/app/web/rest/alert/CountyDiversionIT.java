package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A distiller whose dealers have one county each, and whose bottles travel in cases of six. */
@Tag("deep-rest")
class CountyDiversionIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Distiller");
    private static final Consumers CONSUMERS = new Consumers(BRAND);
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final int CASE_BOTTLES = 6;
    private static final CheckLocation IN_SHANTOU = CheckLocation.located(List.of("CN-4405"));
    private static final CheckLocation CHAONAN = CheckLocation.named("CN-440514");
    private static final CheckLocation CHAOYANG = CheckLocation.named("CN-440513");

    private final String product = BRAND.product("浓香酒 " + NUMBERS.incrementAndGet());

    @Test
    void aPositionLeavesTheCountyUncheckedUntilOneTapChoosesIt() {
        Batch bottles = loose(dealer("汕头市潮南区"), 1);
        String address = "/01/" + bottles.gtin() + "/21/" + bottles.code(0) + "?lang=zh-CN&";
        ApiClient browser = ApiClient.VISITOR.with("Accept", "text/html");

        assertThat(Stream.of(
                                "near=CN-4405",
                                "near=CN-4451,CN-4405",
                                "division=CN-4405",
                                "division=CN-440514",
                                "division=CN-440515")
                        .map(query ->
                                ApiClient.VISITOR.read("items/" + bottles.gtin() + "/" + bottles.code(0) + "?" + query))
                        .map(answer -> answer.getString("state")))
                .containsExactly("OPEN", "OPEN", "OPEN", "MATCH", "MISMATCH");
        assertThat(browser.get(address + "near=CN-4419,CN-4405").expect(200).text())
                .contains("请点选所在区县", "value=\"CN-440514\">潮南区", "value=\"CN-440515\">澄海区", "value=\"CN-4419\">东莞市");
        assertThat(browser.get(address + "division=CN-440515").expect(200).text())
                .contains("本市的其他区县")
                .doesNotContain("潮南区");
        assertThat(List.of(signAtShop(bottles, "汕头市"), signAtShop(bottles, "汕头市潮南区"), signAtShop(bottles, "汕头市澄海区")))
                .containsExactly("PLACE_TOO_WIDE", "FITS", "OUTSIDE");
    }

    @Test
    void aDistrictOfAMunicipalityIsAskedForTooButAWholeCityIsNot() {
        assertThat(stateNear(loose(dealer("北京市海淀区"), 1), "CN-BJ")).isEqualTo("OPEN");
        assertThat(stateNear(loose(dealer("汕头市潮南区、潮州市"), 1), "CN-4451,CN-4405")).isEqualTo("MATCH");
    }

    @Test
    void buyersWhoLiveInTheNextCountyAreNotWarnedAndAccuseNobody() {
        Batch bottles = loose(dealer("汕头市潮南区"), 50);
        CONSUMERS.check(bottles, 0, 39, IN_SHANTOU, CHAONAN);

        assertThat(CONSUMERS.check(bottles, 40, 49, IN_SHANTOU, CHAOYANG))
                .map(verdict -> new VerdictWording(verdict, Texts.in(Language.CHINESE)))
                .allMatch(wording -> !wording.warns() && wording.earnsVoucher());
        assertThat(alerts()).isEmpty();
        assertThat(ranking()).isEmpty();
    }

    @Test
    void casesInTheNextCountyRaiseAnAlertAlsoIfMostBuyersChooseNoCounty() {
        String dealer = dealer("汕头市潮南区");
        Batch bottles = cases(dealer, 12);
        for (int first = 0; first < 12 * CASE_BOTTLES; first += CASE_BOTTLES) {
            CONSUMERS.check(bottles, first + 1, first + 4, IN_SHANTOU);
            CONSUMERS.check(bottles, first, first, IN_SHANTOU, first < 2 * CASE_BOTTLES ? CHAONAN : CHAOYANG);
        }

        assertThat(alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.getString("strength")).isEqualTo("MEDIUM");
            assertThat(alert.getString("what")).endsWith("10件商品在广东省汕头市潮阳区被扫码。");
        });
        assertThat(ranking()).containsExactly(dealer);
    }

    @Test
    void oneGiftedCaseIsOneTripAtHomeAndAbroad() {
        CONSUMERS.check(cases(dealer("洛阳市偃师区"), 1), 0, 5, CheckLocation.located(List.of("CN-6501")));
        CONSUMERS.check(cases(dealer("洛阳市孟津区"), 1), 0, 5, CheckLocation.named("DE-HH"));

        assertThat(alerts()).isEmpty();
        assertThat(diverted()).isEmpty();
        assertThat(ranking()).isEmpty();
    }

    @Test
    void theRankingGoesByCasesSoThatTwoGiftsStayBelowADiversion() {
        String giver = dealer("长沙市浏阳市");
        String diverter = dealer("长沙市宁乡市");
        CONSUMERS.check(cases(giver, 2), 0, 11, CheckLocation.named("DE-HH"));
        Batch diverted = cases(diverter, 7);
        IntStream.range(0, 7)
                .map(one -> one * CASE_BOTTLES)
                .forEach(item -> CONSUMERS.check(diverted, item, item, CheckLocation.named("CN-430121")));

        assertThat(alerts()).extracting(alert -> alert.getString("partner")).containsExactly(diverter);
        assertThat(ranking()).containsExactly(diverter, giver);
        assertThat(diverted()).containsExactlyInAnyOrder(diverter + " 7", giver + " 12");
    }

    @Test
    void aUnitThatIsFarLargerThanACaseHidesNoDiversion() {
        String dealer = dealer("南昌市进贤县");
        Batch bottles = BRAND.released(product, 60);
        String pallet = BRAND.admin.record("packings", bottles.all()).getString("unit");
        BRAND.admin.record("shipments", Body.of("unit", pallet).and("to", dealer));
        CONSUMERS.check(bottles, 0, 59, CheckLocation.named("CN-3502"));

        assertThat(alerts()).extracting(alert -> alert.getString("partner")).containsExactly(dealer);
    }

    private static String dealer(String territory) {
        Body dealer = Body.of("name", "酒业 " + NUMBERS.incrementAndGet()).and("preset", "DISTRIBUTOR");
        return BRAND.admin
                .record("tiers", dealer.and("places", List.of(territory)))
                .getString("party");
    }

    private Batch loose(String dealer, int count) {
        Batch bottles = BRAND.released(product, count);
        BRAND.admin.record("shipments", bottles.all().and("to", dealer));
        return bottles;
    }

    private Batch cases(String dealer, int count) {
        Batch bottles = BRAND.released(product, count * CASE_BOTTLES);
        for (int first = 0; first < count * CASE_BOTTLES; first += CASE_BOTTLES) {
            BRAND.admin.record("packings", bottles.items(first, first + CASE_BOTTLES - 1));
        }
        BRAND.admin.record("shipments", bottles.all().and("to", dealer));
        return bottles;
    }

    private static String stateNear(Batch bottles, String cities) {
        return ApiClient.VISITOR
                .read("items/" + bottles.gtin() + "/" + bottles.code(0) + "?near=" + cities)
                .getString("state");
    }

    private static String signAtShop(Batch bottles, String city) {
        Body scan = Body.of("code", bottles.code(0)).in("CN-GD").and("city", city);
        return BRAND.user.post("visits/scans", scan).expect(200).object().getString("sign");
    }

    private List<JsonObject> alerts() {
        APPLICATION.deliverEvents();
        return BRAND.user.list("alerts?lang=zh-CN").stream()
                .filter(alert -> alert.getString("product").equals(product))
                .toList();
    }

    private List<String> diverted() {
        return BRAND.user.list("numbers?by=holder&product=" + product).stream()
                .filter(row -> row.getInt("diverted") > 0)
                .map(row -> row.getString("key") + " " + row.getInt("diverted"))
                .toList();
    }

    private List<String> ranking() {
        return BRAND.user.list("channels/partners?product=" + product).stream()
                .map(row -> row.getString("party"))
                .toList();
    }
}
