package com.jitrace.app.insight.numbers;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class GoodsOverviewServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final GoodsOverviewService goodsOverviewService = APPLICATION.the(GoodsOverviewService.class);
    private final TestChannel wine = TestChannel.of("Counted wine");
    private final GoodsOverviewService.Cut month = new GoodsOverviewService.Cut(30, wine.product(), "");

    @Test
    void salesLessReturnsStandAtTheirRegionPartnerProductAndDay() {
        wine.ship(wine.items(0, 29));
        wine.receive(wine.items(0, 19));
        wine.sell(wine.items(0, 4));
        TestChannel.certified(wine.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReturnGoodsCommand(wine.items(4, 4), Optional.of(TestChannel.HAMBURG)))));

        Measures atShop = new Measures(Map.of(Measure.IN_STOCK, 16L, Measure.SOLD, 4L));
        Measures shipped = new Measures(Map.of(Measure.SHIPPED, 30L, Measure.SHIPPED_WITHOUT_PRICE, 30L));
        Measures atShopOrComing = atShop.plus(Measure.ON_THE_WAY, 10);
        assertThat(wine.asBrand(() -> goodsOverviewService.read(month, BookGrouping.PLACE)))
                .isEqualTo(Map.of(
                        "FR-ARA",
                        new Measures(Map.of(Measure.IN_STOCK, 30L, Measure.ON_THE_WAY, 10L)),
                        "DE-HH",
                        atShop.plus(shipped)));
        assertThat(wine.asBrand(() -> goodsOverviewService.read(month, BookGrouping.PARTY)))
                .containsEntry(wine.shop().party(wine.brand()).value(), atShopOrComing.plus(shipped));
        assertThat(wine.asBrand(() -> goodsOverviewService.byProduct(month)).values())
                .containsExactly(atShopOrComing.plus(shipped).plus(Measure.IN_STOCK, 30));
        assertThat(wine.asShop(() -> goodsOverviewService.byProduct(month)).values())
                .containsExactly(atShopOrComing);
        assertThat(wine.asBrand(() -> goodsOverviewService.read(month, BookGrouping.DAY)))
                .hasSize(1);
    }

    @Test
    void theStampChangesOnlyForThoseWhomAMovementConcerns() {
        PageRefreshQueries pageRefreshQueries = APPLICATION.the(PageRefreshQueries.class);
        String before = wine.asShop(pageRefreshQueries::stamp);
        wine.brand().product("Another wine");
        assertThat(wine.asShop(pageRefreshQueries::stamp)).isEqualTo(before);

        wine.ship(wine.items(0, 5));
        assertThat(wine.asShop(pageRefreshQueries::stamp)).isNotEqualTo(before);
        assertThat(wine.asShop(pageRefreshQueries::newest).getFirst())
                .extracting(PageRefreshQueries.Happening::act, PageRefreshQueries.Happening::items)
                .containsExactly("ship", 6L);
    }
}
