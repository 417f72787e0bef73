package com.jitrace.app.web.rest.movement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.publicpage.ItemPage;
import com.jitrace.app.web.publicpage.ShownItems;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The days of lots, lots that are named later, and the product that an item's page shows. */
class LotsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final ApiClient ADMIN = BRAND.admin;

    private final Batch milk = BRAND.issued(BRAND.product("Milk"), 4);
    private final String lot = "M-" + milk.ref();
    private final Body ofLot = Body.of("product", milk.gtin()).and("lot", lot);

    @Test
    void expiredGoodsAreNotSoldAndTheirPageSaysSo() {
        ADMIN.record("releases", milk.all().and("lot", lot).in("DE-HH"));
        BRAND.partner().holds(milk.items(0, 2));
        ApiClient shop = BRAND.partner().distributor;
        LocalDate today = TimeZones.day(APPLICATION.clock().millis(), "DE-HH");
        ADMIN.post("lots", ofLot.and("expires", today.plusDays(1).toString()).and("bestBefore", "2020-01-01"))
                .expect(200);
        shop.record("sales", milk.items(0, 0).in("DE-HH"));

        String expiry = today.minusDays(2).toString();
        ADMIN.post("lots", ofLot.and("expires", expiry)).expect(200);
        assertThat(shop.post("sales", milk.items(1, 1).in("DE-HH")).faults()).containsExactly("capture.expired");
        assertThat(milk.state(1)).isEqualTo("MISMATCH");
        assertThat(milk.verdict(1).getJsonObject("lot").getString("expires")).isEqualTo(expiry);
        assertThat(ShownItems.page(milk, 1).headline()).startsWith("Expired on");
        assertThat(milk.state(0)).as("sold in time").isNotEqualTo("MISMATCH");
        assertThat(ShownItems.page(milk, 0).notes()).anyMatch(note -> note.startsWith("This item expired on"));
        shop.record("shipments", milk.items(1, 1).and("to", BRAND.party).in("DE-HH"));
    }

    @Test
    void lotsComeByFileBeforeTheirGoods() {
        String header = "条码,批号,生产日期,有效期至";
        assertThat(ADMIN.csv(
                                "lots/imports",
                                header,
                                milk.gtin() + ",A,03/04/2026,",
                                milk.gtin() + ",B,2030-01-01,2029-01-01",
                                "4006381333931,C,,")
                        .faults())
                .containsExactlyInAnyOrder("lots.day-unclear", "lots.order", "lots.product-bad");
        ADMIN.csv("lots/imports", header, milk.gtin() + "," + lot + ",2026年3月4日,2088-02")
                .expect(200);
        APPLICATION.settle();
        ADMIN.record(
                "releases", milk.all().and("lot", lot.toLowerCase(Locale.ROOT)).in("DE-HH"));

        assertThat(ADMIN.list("lots?q=" + milk.gtin()))
                .map(row -> row.getString("made") + " " + row.getString("expires") + " " + row.getInt("unsold"))
                .containsExactly("2026-03-04 2088-02-29 4");
        assertThat(TestBrand.fresh("Dairy").admin.post("lots", ofLot).faults()).containsExactly("lots.product-bad");
    }

    @Test
    void aLotThatIsNamedLaterIsRecalledWithAllItsItems() {
        ADMIN.record("releases", milk.all().in("DE-HH"));
        BRAND.partner().holds(milk.items(0, 1));
        BRAND.partner().distributor.record("sales", milk.items(0, 0).in("DE-HH"));

        ADMIN.record("lots/assignments", milk.items(0, 2).and("lot", lot));
        BRAND.approved("recalls", Body.of("lot", lot).and("reason", "sour").and("remedy", "bring it back"));

        assertThat(IntStream.range(0, 4).mapToObj(milk::state).map("RECALLED"::equals))
                .containsExactly(true, true, true, false);
        assertThat(ADMIN.post("lots/assignments", milk.items(2, 2).and("lot", "other"))
                        .faults())
                .containsExactly("capture.lot-recalled");
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void anItemShowsItsProductAsItWasReleasedAndLaterChangesAsSuch() {
        ADMIN.record("releases", milk.items(0, 0).in("DE-HH"));
        ADMIN.record("products", Body.of("gtin", milk.gtin()).and("name", "Oat drink"));
        ADMIN.record("releases", milk.items(1, 1).in("DE-HH"));

        assertThat(milk.verdict(0).getJsonObject("productAsReleased").getString("name"))
                .isEqualTo("Milk");
        assertThat(ShownItems.page(milk, 0).title()).contains("Milk");
        assertThat(ShownItems.page(milk, 0).facts()).contains(new ItemPage.Fact("Product", "Milk"));
        assertThat(ShownItems.page(milk, 0).detailsSection().corrections())
                .map(ItemPage.Fact::value)
                .containsExactly("Oat drink");
        assertThat(milk.verdict(1)).doesNotContainKey("productAsReleased");
        assertThat(ShownItems.page(milk, 1).title()).contains("Oat drink");
    }

    @Test
    void aWithdrawnProductGetsNoMoreGoodsUntilItIsSavedAgain() {
        ADMIN.record("releases", milk.items(0, 0).in("DE-HH"));
        String state = milk.state(0);
        ADMIN.send("DELETE", "products/" + milk.product()).expect(204);

        assertThat(ADMIN.list("products")).noneMatch(row -> row.getString("id").equals(milk.product()));
        assertThat(ADMIN.post("releases", milk.items(1, 1).in("DE-HH")).faults())
                .containsExactly("product.is-withdrawn");
        assertThat(milk.state(0)).isEqualTo(state);

        ADMIN.post("products", Body.of("gtin", milk.gtin()).and("name", "Milk"));
        ADMIN.record("releases", milk.items(1, 1).in("DE-HH"));
    }

    /** At any hour one of these places has another day than UTC. */
    @ParameterizedTest
    @ValueSource(strings = {"NZ-AUK", "US-HI", "WS-TU"})
    void aSaleHasTheDayOfItsPlaceWhereverItIsShown(String region) {
        ADMIN.record("releases", milk.all().in("DE-HH"));
        String day = TimeZones.day(APPLICATION.clock().millis(), region).toString();
        ADMIN.record("sales", milk.items(0, 0).in(region));

        JsonObject verdict = milk.verdict(0);
        assertThat(verdict.getJsonObject("sale").getString("date")).isEqualTo(day);
        assertThat(Reply.rows(verdict, "journey").getLast().getString("day")).isEqualTo(day);
    }
}
