package com.jitrace.app.insight.numbers;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class SummingUpTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final SummingUp sums = APPLICATION.the(SummingUp.class);
    private final TestChannel wine = TestChannel.of("Counted wine");
    private final SummingUp.Cut month = new SummingUp.Cut(30, wine.product(), "");

    @Test
    void salesLessReturnsStandAtTheirRegionPartnerProductAndDay() {
        wine.ship(wine.items(0, 29));
        wine.receive(wine.items(0, 19));
        wine.sell(wine.items(0, 4));
        TestChannel.certified(wine.asShop(() -> APPLICATION
                .the(RecordingMovements.class)
                .record(new ReturnGoods(wine.items(4, 4), Optional.of(TestChannel.HAMBURG)))));

        assertThat(wine.asBrand(() -> sums.byRegion(month)))
                .isEqualTo(Map.of("FR-ARA", new Figures(30, 10, 0, 0, 0), "DE-HH", new Figures(16, 0, 0, 4, 0)));
        assertThat(wine.asBrand(() -> sums.byHolder(month)))
                .containsEntry(wine.shop().party(wine.brand()), new Figures(16, 10, 0, 4, 0));
        assertThat(wine.asBrand(() -> sums.byProduct(month)).values()).containsExactly(new Figures(46, 10, 0, 4, 0));
        assertThat(wine.asShop(() -> sums.byProduct(month)).values()).containsExactly(new Figures(16, 10, 0, 4, 0));
        assertThat(wine.asBrand(() -> sums.byDay(month))).containsOnlyKeys(LocalDate.now(APPLICATION.clock()));
    }

    @Test
    void theStampChangesOnlyForThoseWhomAMovementConcerns() {
        FollowingChanges changes = APPLICATION.the(FollowingChanges.class);
        String before = wine.asShop(changes::stamp);
        wine.brand().product("Another wine");
        assertThat(wine.asShop(changes::stamp)).isEqualTo(before);

        wine.ship(wine.items(0, 5));
        assertThat(wine.asShop(changes::stamp)).isNotEqualTo(before);
        assertThat(wine.asShop(changes::newest).getFirst())
                .extracting(FollowingChanges.Happening::act, FollowingChanges.Happening::items)
                .containsExactly("ship", 6L);
    }
}
