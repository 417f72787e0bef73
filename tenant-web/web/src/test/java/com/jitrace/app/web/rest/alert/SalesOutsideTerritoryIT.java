package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.casework.CodeCheckHistoryViewService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.custody.VisibleItem;
import com.jitrace.app.goods.custody.VisibleItemService;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryPeriod;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The validators know only provinces, so the application compares a sale with the seller's cities. */
class SalesOutsideTerritoryIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Tea house");
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final String WARNING = "capture.sold-outside";

    private final String product = BRAND.product("单丛茶 " + NUMBERS.incrementAndGet());
    private final Batch tins = BRAND.released(product, 4);

    @Test
    void aSaleInAnotherCityWarnsTheSellerAndTellsTheBrandUntilItIsTakenBack() {
        TestPartner seller = distributor();
        assertThat(seller.distributor
                        .record("sales", tins.items(0, 0).in("广东省汕头市"))
                        .toString())
                .doesNotContain(WARNING);
        assertThat(alerts()).isEmpty();

        JsonObject sold = seller.distributor.record("sales", tins.items(1, 2).in("广东省深圳市"));

        assertThat(sold.toString()).contains(WARNING, "Shenzhen", "Shantou", "Chaozhou");
        assertThat(alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.getString("what")).isEqualTo(seller.organisation.name() + "在授权区域之外售出2件商品：广东省深圳市。");
            assertThat(BRAND.user.list("alerts/" + alert.getInt("id") + "/items"))
                    .hasSize(1);
        });
        assertThat(outsideByPartner()).containsExactly(seller.party + " 2");

        seller.distributor.record(
                "corrections",
                Body.of("submission", sold.getJsonArray("submissions").getFirst())
                        .in("CN-GD"));

        assertThat(alerts()).isEmpty();
        assertThat(outsideByPartner()).isEmpty();
    }

    @Test
    void aDealersReportedSaleIsComparedTooAndACorrectedTerritoryEndsItsAlert() {
        String dealer = BRAND.admin
                .record(
                        "tiers",
                        Body.of("name", "中原茶业").and("preset", "DISTRIBUTOR").and("places", List.of("河南省")))
                .getString("party");
        BRAND.admin.record("shipments", tins.all().and("to", dealer));

        assertThat(BRAND.user
                        .record("partner-sales", tins.items(0, 0).in("河南省洛阳市"))
                        .toString())
                .doesNotContain(WARNING);
        assertThat(BRAND.user
                        .record("partner-sales", tins.items(1, 1).in("CN-SH"))
                        .toString())
                .contains(WARNING);
        assertThat(alerts()).extracting(alert -> alert.getString("partner")).containsExactly(dealer);
        assertThat(outsideByPartner()).containsExactly(dealer + " 1");

        BRAND.admin.record(
                "partners/" + dealer + "/territories",
                Body.of("places", List.of("河南省", "上海市")).and("from", 0));

        assertThat(alerts()).isEmpty();
    }

    @Test
    void afterAMoveOldStockMayStillBeSoldWhereItWasShippedFor() {
        TestPartner seller = distributor();
        APPLICATION.clock().move(Duration.ofMinutes(1));
        BRAND.admin.record("partners/" + seller.party + "/territories", Body.of("places", List.of("深圳市")));

        assertThat(Map.of(0, "广东省汕头市", 1, "广东省深圳市"))
                .allSatisfy((item, city) -> assertThat(seller.distributor
                                .record("sales", tins.items(item, item).in(city))
                                .toString())
                        .doesNotContain(WARNING));
        assertThat(alerts()).isEmpty();
    }

    @Test
    void aRefusedRegionNamesTheCitiesOfTheTerritory() {
        Reply refused = distributor().distributor.post("sales", tins.items(0, 0).in("CN-FJ"));

        assertThat(refused.faults()).containsExactly("refusal.AUTH_REGION");
        assertThat(refused.text()).contains("Shantou", "Chaozhou");
    }

    @Test
    void theConsoleKnowsTheCitiesOfAnItemAndOfAnAuthorisation() {
        TestPartner seller = distributor();
        seller.distributor.record("sales", tins.items(0, 0).in("广东省汕头市"));

        for (VisibleItem item : List.of(
                BRAND.organisation.as(Role.BRAND_USER, this::firstTin),
                seller.organisation.as(Role.DISTRIBUTOR, this::firstTin))) {
            assertThat(item.journey()).map(item::cityOf).endsWith("潮州市", "汕头市");
            assertThat(item.cityIn("CN-GD")).isEqualTo("汕头市");
        }
        List<TerritoryPeriod> periods = seller.organisation.as(
                Role.DISTRIBUTOR,
                () -> APPLICATION
                        .the(TerritoryService.class)
                        .periods(new PartyId(seller.party))
                        .orElseThrow());
        assertThat(new PartnerTerritory(periods)
                        .under(
                                periods.getFirst().authorisation(),
                                APPLICATION.clock().millis()))
                .containsExactly("CN-4405", "CN-4451");
    }

    @Test
    void anItemLeadsToItsPublicPageOnlyAfterSomebodyHasCheckedIt() {
        new Consumers(BRAND).check(tins, 0, 0);
        APPLICATION.deliverEvents();

        assertThat(Stream.of(0, 1)
                        .map(index -> BRAND.organisation.as(
                                Role.BRAND_USER,
                                () -> APPLICATION
                                        .the(CodeCheckHistoryViewService.class)
                                        .seenCode(tins.ref() + "/" + index)
                                        .map(Code::value))))
                .containsExactly(Optional.of(tins.code(0)), Optional.empty());
    }

    private VisibleItem firstTin() {
        return APPLICATION.the(VisibleItemService.class).find(tins.code(0)).orElseThrow();
    }

    private TestPartner distributor() {
        TestPartner seller = BRAND.newPartner("茶行 " + NUMBERS.incrementAndGet());
        seller.authorise(TestPartner.scope("receive", "sell", "correct")
                .and("regions", List.of("CN-GD"))
                .and("territory", List.of("汕头市", "潮州市")));
        seller.expects(tins.all());
        seller.distributor.record("receipts", tins.all().in("广东省潮州市"));
        return seller;
    }

    private List<JsonObject> alerts() {
        APPLICATION.deliverEvents();
        return BRAND.user.list("alerts?lang=zh-CN").stream()
                .filter(alert -> alert.getString("product").equals(product))
                .toList();
    }

    private List<String> outsideByPartner() {
        return BRAND.user.list("channels/partners?product=" + product).stream()
                .map(row -> row.getString("party") + " " + row.getInt("outside"))
                .toList();
    }
}
