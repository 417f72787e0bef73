package com.jitrace.app.web.rest.movement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.custody.GoodsInCustodyService;
import com.jitrace.app.insight.stock.UnitListQueries;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A brand takes back what it has recorded for a dealer, and the dealer signs up afterwards. */
@Tag("deep-rest")
class PartnerStepCorrectionsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Oolong");
    private static final String NEIGHBOUR = dealer("深圳茶行", "广东省深圳市");

    private final Batch tins = BRAND.released(BRAND.product("Tin"), 24);
    private final String dealer = dealer("汕头茶行" + tins.ref(), "广东省汕头市");

    enum Goods {
        LOOSE_ITEMS,
        ITEMS_OUT_OF_A_CASE,
        A_WHOLE_CASE,
        A_CASE_OFF_ITS_PALLET
    }

    private static String dealer(String name, String territory) {
        Body partner = Body.of("name", name).and("preset", "DISTRIBUTOR").and("places", List.of(territory));
        return BRAND.admin.record("tiers", partner).getString("party");
    }

    static Stream<Arguments> records() {
        return Stream.of("partner-returns", "partner-transfers", "partner-sales")
                .flatMap(path -> Stream.of(Goods.values()).map(goods -> Arguments.of(path, goods)));
    }

    @ParameterizedTest
    @MethodSource("records")
    void aRecordThatIsTakenBackLeavesTheGoodsWithTheDealer(String path, Goods goods) {
        ship(goods);
        Body named = tins.items(0, goods == Goods.ITEMS_OUT_OF_A_CASE ? 2 : 5);

        long mistake = record(path, path.equals("partner-transfers") ? named.and("to", NEIGHBOUR) : named.in("汕头市"));
        long correction = record("corrections", Body.of("submission", mistake));

        assertThat(sentTo(dealer)).isEqualTo(12);
        assertThat(List.of(state(0, "CN-4405"), state(0, "CN-4403"))).containsExactly("MATCH", "MISMATCH");
        assertThat(refusalOfCorrecting(mistake)).containsExactly("capture.moved-on");
        assertThat(refusalOfCorrecting(correction)).containsExactly("capture.not-correctable");
        assertReceivesAndSellsAll(12);
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void aFileOfSalesFromManyCasesIsTakenBackWithoutTheItemThatMovedOn() {
        List<String> rows = new ArrayList<>(List.of("瓶码,城市"));
        for (int first = 0; first < 24; first += 2) {
            BRAND.admin.record("packings", tins.items(first, first + 1));
            rows.add(tins.code(first) + ",汕头市");
        }
        BRAND.admin.record("shipments", tins.all().and("to", dealer));
        String file = BRAND.user
                .csv("imports?act=partner-sale", rows.toArray(String[]::new))
                .expect(201)
                .object()
                .getString("id");
        long sales = record("imports/" + file + "/commits", Body.EMPTY);
        record("returns", tins.items(0, 0));

        JsonObject corrected = BRAND.user.record("corrections", Body.of("submission", sales));

        assertThat(corrected.getInt("items")).isEqualTo(11);
        assertThat(corrected.getJsonArray("leftOut")).hasSize(1);
        assertThat(sentTo(dealer)).isEqualTo(24);
    }

    @Test
    void anItemThatItsBuyerBringsBackGoesToTheStockOfWhoeverSoldIt() {
        BRAND.admin.record("shipments", tins.items(0, 1).and("to", dealer));
        record("partner-sales", tins.items(0, 0).in("汕头市"));
        record("sales", tins.items(2, 2).in("汕头市"));

        record("returns", Body.codes(tins.code(0), tins.code(2)));

        assertThat(sentTo(dealer)).isEqualTo(2);
        record("sales", tins.items(2, 2).in("汕头市"));
        assertReceivesAndSellsAll(2);
    }

    @Test
    void aBuyersReturnByMistakeIsUndoneByReportingTheSaleAgain() {
        BRAND.admin.record("shipments", tins.items(0, 1).and("to", dealer));
        record("partner-sales", tins.items(0, 0).in("汕头市"));
        List<JsonObject> sold = BRAND.user.list("numbers?by=holder&product=" + tins.product());
        long mistake = record("returns", tins.items(0, 0));

        assertThat(refusalOfCorrecting(mistake)).containsExactly("capture.returned-to-partner");
        record("partner-sales", tins.items(0, 0).in("汕头市"));

        assertThat(BRAND.user.list("numbers?by=holder&product=" + tins.product()))
                .isEqualTo(sold);
    }

    @Test
    void aReturnIsTakenBackAlsoForADealerThatHadOnceReceivedTheGoods() {
        BRAND.admin.record("shipments", tins.items(0, 1).and("to", dealer));
        signUp().record("receipts", tins.items(0, 1).in("汕头市"));
        BRAND.admin
                .post("arrivals/silent-partners", Body.of("partner", dealer).and("silent", true))
                .expect(204);

        record("corrections", Body.of("submission", record("partner-returns", tins.items(0, 1))));

        record("partner-sales", tins.items(0, 1).in("汕头市"));
        assertThat(state(0, "CN-4405")).isEqualTo("SOLD");
    }

    @Test
    void aPalletCountsOnlyTheCasesThatAreStillOnIt() {
        ship(Goods.A_CASE_OFF_ITS_PALLET);

        record("partner-returns", Body.codes("A" + tins.ref() + "01"));

        UnitListQueries.UnitRow pallet = BRAND
                .organisation
                .as(
                        Role.BRAND_USER,
                        () -> APPLICATION
                                .the(UnitListQueries.class)
                                .page(ListQuery.FIRST_PAGE)
                                .rows())
                .stream()
                .filter(unit -> unit.items().containsKey(tins.ref()) && unit.cases() > 0)
                .findFirst()
                .orElseThrow();
        assertThat(pallet.cases()).isEqualTo(1);
        assertThat(BRAND.organisation.as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(GoodsInCustodyService.class).casesOn(pallet.id())))
                .extracting(GoodsInCustodyService.CaseOnPallet::number, GoodsInCustodyService.CaseOnPallet::items)
                .containsExactly(tuple("A" + tins.ref() + "02", 6));
    }

    @Test
    void nothingIsDatedBeforeItsCodeWasMade() {
        BRAND.admin.record("shipments", tins.all().and("to", dealer));
        Instant before = APPLICATION.clock().instant().minus(Duration.ofDays(2));

        assertThat(BRAND.user
                        .post("partner-sales", tins.items(0, 0).in("汕头市").and("at", before.toString()))
                        .faults())
                .containsExactly("capture.not-made-yet");
        for (String act : List.of("partner-sale", "partner-return")) {
            assertThat(BRAND.user
                            .csv("imports?act=" + act, "code,city,at", tins.code(0) + ",汕头市," + before)
                            .text())
                    .contains("did not exist");
        }
    }

    @Test
    void anAdoptedSerialIsAsOldAsItsLot() {
        Batch old = BRAND.adopted(BRAND.gtin("Aged cake"), Body.EMPTY, List.of("CAKE7Q2M9X41", "CAKE3H8W5T77"));
        BRAND.admin
                .csv("lots/imports", "gtin,lot,made", old.gtin() + ",P2020,2020-05-01")
                .expect(200);
        APPLICATION.settle();
        BRAND.admin.record("releases", old.all().and("lot", "P2020"));
        BRAND.admin.record("shipments", old.all().and("to", dealer));

        assertThat(BRAND.user
                        .post("partner-sales", old.all().in("汕头市").and("at", "2020-04-30T04:00:00Z"))
                        .faults())
                .containsExactly("capture.not-made-yet");
        record("partner-sales", old.all().in("汕头市").and("at", "2020-05-01T04:00:00Z"));
    }

    private void ship(Goods goods) {
        if (goods != Goods.LOOSE_ITEMS) {
            BRAND.admin.record("packings", tins.items(0, 5).and("sscc", "A" + tins.ref() + "01"));
            BRAND.admin.record("packings", tins.items(6, 11).and("sscc", "A" + tins.ref() + "02"));
        }
        if (goods == Goods.A_CASE_OFF_ITS_PALLET) {
            BRAND.admin.record("packings", Body.codes("A" + tins.ref() + "01", "A" + tins.ref() + "02"));
        }
        BRAND.admin.record("shipments", tins.items(0, 11).and("to", dealer));
    }

    private long record(String path, Body body) {
        return BRAND.user.record(path, body).getJsonArray("submissions").getInt(0);
    }

    private List<String> refusalOfCorrecting(long submission) {
        return BRAND.user.post("corrections", Body.of("submission", submission)).faults();
    }

    private String state(int tin, String division) {
        return ApiClient.VISITOR
                .read("items/" + tins.gtin() + "/" + tins.code(tin) + "?division=" + division)
                .getString("state");
    }

    private int sentTo(String party) {
        return items(BRAND.admin, "underWay", range -> range.getString("to").equals(party));
    }

    private int items(ApiClient reader, String list, Predicate<JsonObject> wanted) {
        return reader.read("stock").getJsonArray(list).getValuesAs(JsonObject.class).stream()
                .filter(wanted)
                .mapToInt(range -> range.getInt("last") - range.getInt("first") + 1)
                .sum();
    }

    private void assertReceivesAndSellsAll(int count) {
        ApiClient joined = signUp();
        assertThat(items(joined, "incoming", range -> true)).isEqualTo(count);
        joined.record("receipts", tins.items(0, count - 1).in("汕头市"));
        joined.record("sales", tins.items(0, count - 1).in("汕头市"));
    }

    private ApiClient signUp() {
        String token =
                BRAND.admin.send("POST", "tiers/" + dealer + "/links").object().getString("token");
        InvitationService.Joined joined = (InvitationService.Joined)
                APPLICATION.the(InvitationService.class).accept(token, "leaves from the phoenix mountain");
        APPLICATION.settle();
        return ApiClient.of(
                APPLICATION.the(AccountService.class).byLogin(joined.login()).orElseThrow());
    }
}
