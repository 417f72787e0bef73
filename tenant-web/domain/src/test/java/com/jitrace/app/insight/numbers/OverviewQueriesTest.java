package com.jitrace.app.insight.numbers;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class OverviewQueriesTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final OverviewQueries overviewQueries = APPLICATION.the(OverviewQueries.class);
    private final TestChannel wine = TestChannel.of("Counted wine");
    private final OverviewQueries.Cut month = new OverviewQueries.Cut(30, wine.product(), "");

    @Test
    void salesLessReturnsStandAtTheirRegionPartnerProductAndDay() {
        wine.ship(wine.items(0, 29));
        wine.receive(wine.items(0, 19));
        wine.sell(wine.items(0, 4));
        TestChannel.certified(wine.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReturnGoods(wine.items(4, 4), Optional.of(TestChannel.HAMBURG)))));

        assertThat(wine.asBrand(() -> overviewQueries.byRegion(month)))
                .isEqualTo(
                        Map.of("FR-ARA", new StockFigures(30, 10, 0, 0, 0), "DE-HH", new StockFigures(16, 0, 0, 4, 0)));
        assertThat(wine.asBrand(() -> overviewQueries.byHolder(month)))
                .containsEntry(wine.shop().party(wine.brand()), new StockFigures(16, 10, 0, 4, 0));
        assertThat(wine.asBrand(() -> overviewQueries.byProduct(month)).values())
                .containsExactly(new StockFigures(46, 10, 0, 4, 0));
        assertThat(wine.asShop(() -> overviewQueries.byProduct(month)).values())
                .containsExactly(new StockFigures(16, 10, 0, 4, 0));
        assertThat(wine.asBrand(() -> overviewQueries.byDay(month)))
                .containsOnlyKeys(LocalDate.now(APPLICATION.clock()));
    }

    @Test
    void theStampChangesOnlyForThoseWhomAMovementConcerns() {
        ChangeMarkQueries changeMarkQueries = APPLICATION.the(ChangeMarkQueries.class);
        String before = wine.asShop(changeMarkQueries::stamp);
        wine.brand().product("Another wine");
        assertThat(wine.asShop(changeMarkQueries::stamp)).isEqualTo(before);

        wine.ship(wine.items(0, 5));
        assertThat(wine.asShop(changeMarkQueries::stamp)).isNotEqualTo(before);
        assertThat(wine.asShop(changeMarkQueries::newest).getFirst())
                .extracting(ChangeMarkQueries.Happening::act, ChangeMarkQueries.Happening::items)
                .containsExactly("ship", 6L);
    }
}
