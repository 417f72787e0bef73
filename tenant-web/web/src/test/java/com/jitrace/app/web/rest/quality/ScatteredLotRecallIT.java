package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.testing.DatabaseWork;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A packing line takes labels in any order, so its lot has a run for each item. */
class ScatteredLotRecallIT {
    private static final int ITEMS_PER_LOT = 1_000;
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();

    @Test
    void neitherTheRecallNorASaleOfAnotherLotCostsAQueryOrARowForEachRecalledItem() {
        Batch jam = BRAND.issued(BRAND.product("Scattered jam"), 2 * ITEMS_PER_LOT);
        BRAND.admin.record("releases", everySecond(jam, 0).and("lot", "JAM-EVEN"));
        BRAND.admin.record("releases", everySecond(jam, 1).and("lot", "JAM-ODD"));

        DatabaseWork recall = APPLICATION.count(() -> BRAND.approved(
                "recalls", Body.of("lot", "JAM-EVEN").and("reason", "Glass").and("remedy", "Return it")));
        DatabaseWork sale = APPLICATION.count(() ->
                BRAND.admin.post("sales", jam.items(501, 501).in("FR-GES")).expect(202));

        assertThat(recall.statements()).isLessThan(ITEMS_PER_LOT);
        assertThat(sale.rowsRead()).isLessThan(ITEMS_PER_LOT / 2);
        assertThat(BRAND.admin
                        .post("sales", jam.items(502, 503).in("FR-GES"))
                        .expect(422)
                        .rows("errors"))
                .singleElement()
                .asString()
                .contains("recalled", "Glass");
    }

    @Test
    void aHeldLotDoesNotMakeASaleOfTwoItemsReadAllBetweenThem() {
        Batch oil = BRAND.issued(BRAND.product("Scattered oil"), 2 * ITEMS_PER_LOT);
        BRAND.admin.record("releases", everySecond(oil, 0).and("lot", "OIL-EVEN"));
        BRAND.admin.record("releases", everySecond(oil, 1).and("lot", "OIL-ODD"));
        BRAND.admin
                .post("holds", Body.of("lot", "OIL-EVEN").and("reason", "Cloudy"))
                .expect(200);

        DatabaseWork sale = APPLICATION.count(() -> BRAND.admin
                .post(
                        "sales",
                        Body.of("codes", List.of(oil.code(1), oil.code(1_999))).in("FR-GES"))
                .expect(202));

        assertThat(sale.rowsRead()).isLessThan(ITEMS_PER_LOT / 2);
        assertThat(BRAND.admin
                        .post(
                                "sales",
                                Body.of("codes", List.of(oil.code(3), oil.code(1_996)))
                                        .in("FR-GES"))
                        .expect(422)
                        .rows("errors"))
                .singleElement()
                .asString()
                .contains("hold", "1996");
    }

    @Test
    void aSaleOfThousandsFindsTheOneItemOfARecalledLotAmongThem() {
        Batch rice = BRAND.issued(BRAND.product("Rice by the pallet"), 2_500);
        BRAND.admin.record("releases", rice.items(0, 2_498).in("FR-GES").and("lot", "RICE-GOOD"));
        BRAND.admin.record("releases", rice.items(2_499, 2_499).in("FR-GES").and("lot", "RICE-BAD"));
        BRAND.approved(
                "recalls", Body.of("lot", "RICE-BAD").and("reason", "Stones").and("remedy", "Return it"));

        assertThat(BRAND.admin
                        .post("sales", rice.all().in("FR-GES"))
                        .expect(422)
                        .rows("errors"))
                .singleElement()
                .asString()
                .contains("Stones");
        BRAND.admin.record("sales", rice.items(0, 2_498).in("FR-GES"));
    }

    @Test
    void aRecalledPalletStopsTheItemsInItsCasesAndNoOthers() {
        Batch tea = BRAND.released(BRAND.product("Packed tea"), 4);
        String box = Sscc.withCheck("39506008000000001").value();
        String pallet = Sscc.withCheck("39506008000000002").value();
        BRAND.admin.record(
                "packings", Body.of("codes", List.of(tea.code(0), tea.code(2))).and("sscc", box));
        BRAND.admin.record("packings", Body.of("unit", box).and("sscc", pallet));
        BRAND.approved("recalls", Body.of("unit", pallet).and("reason", "Damp").and("remedy", "Return it"));

        assertThat(BRAND.admin
                        .post("sales", tea.items(2, 2).in("FR-GES"))
                        .expect(422)
                        .rows("errors"))
                .asString()
                .contains("Damp");
        BRAND.admin.record(
                "sales", Body.of("codes", List.of(tea.code(1), tea.code(3))).in("FR-GES"));
    }

    @Test
    void aPreviewCountsOnlyTheNamedItemsOfALongerRun() {
        Batch honey = BRAND.released(BRAND.product("Counted honey"), 9);

        assertThat(BRAND.admin
                        .post("recalls/simulations", honey.items(3, 5))
                        .expect(200)
                        .object()
                        .getInt("items"))
                .isEqualTo(3);
    }

    private static Body everySecond(Batch batch, int first) {
        return Body.of(
                        "codes",
                        IntStream.range(0, ITEMS_PER_LOT)
                                .mapToObj(at -> batch.code(first + 2 * at))
                                .toList())
                .in("FR-GES");
    }
}
