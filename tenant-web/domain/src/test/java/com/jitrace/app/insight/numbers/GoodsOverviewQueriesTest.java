package com.jitrace.app.insight.numbers;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class GoodsOverviewQueriesTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final GoodsOverviewQueries goodsOverviewQueries = APPLICATION.the(GoodsOverviewQueries.class);
    private final TestChannel wine = TestChannel.of("Counted wine");
    private final GoodsOverviewQueries.Cut month = new GoodsOverviewQueries.Cut(30, wine.product(), "");

    @Test
    void salesLessReturnsStandAtTheirRegionPartnerProductAndDay() {
        wine.ship(wine.items(0, 29));
        wine.receive(wine.items(0, 19));
        wine.sell(wine.items(0, 4));
        TestChannel.certified(wine.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReturnGoodsCommand(wine.items(4, 4), Optional.of(TestChannel.HAMBURG)))));

        assertThat(wine.asBrand(() -> goodsOverviewQueries.byRegion(month)))
                .isEqualTo(
                        Map.of("FR-ARA", new StockCounts(30, 10, 0, 0, 0), "DE-HH", new StockCounts(16, 0, 0, 4, 0)));
        assertThat(wine.asBrand(() -> goodsOverviewQueries.byHolder(month)))
                .containsEntry(wine.shop().party(wine.brand()), new StockCounts(16, 10, 0, 4, 0));
        assertThat(wine.asBrand(() -> goodsOverviewQueries.byProduct(month)).values())
                .containsExactly(new StockCounts(46, 10, 0, 4, 0));
        assertThat(wine.asShop(() -> goodsOverviewQueries.byProduct(month)).values())
                .containsExactly(new StockCounts(16, 10, 0, 4, 0));
        assertThat(wine.asBrand(() -> goodsOverviewQueries.byDay(month)))
                .containsOnlyKeys(LocalDate.now(APPLICATION.clock()));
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
