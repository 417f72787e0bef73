package com.jitrace.app.insight.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.lot.LotService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A shop has sold three of a case's twelve items, which stay in the case's row of the read model. */
class PartlySoldCaseTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestChannel WINE = TestChannel.of("Partly sold wine");

    private final GoodsListQueries goodsListQueries = APPLICATION.the(GoodsListQueries.class);

    @BeforeAll
    static void sellFromACase() {
        TestChannel.certified(WINE.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new PackGoodsCommand(
                        WINE.items(0, 11), Optional.empty(), Optional.empty(), Optional.empty()))));
        GoodsSelection box = new GoodsSelection.OfUnit(APPLICATION
                .the(Databases.class)
                .readOnly(
                        WINE.brand().id(),
                        () -> APPLICATION.the(ReadModelQueries.class).state(new BatchRef(WINE.ref()), 0))
                .unit());
        WINE.ship(box);
        WINE.receive(box);
        List.of(7, 0, 3).forEach(item -> WINE.sell(WINE.items(item, item)));
    }

    @Test
    void sellerAndBrandHaveOneRowForIt() {
        Sql rows = Sql.of("SELECT COUNT(*) FROM rm_run WHERE ref = ? AND first_index < 12", WINE.ref());

        assertThat(List.of(WINE.shop(), WINE.brand()))
                .extracting(whose -> TestSessions.readOnly(whose.id(), rows::number))
                .containsOnly(1L);
    }

    @Test
    void theShopMovesOnlyWhatIsLeft() {
        Optional<GoodsSelection> chosen = WINE.asShop(() ->
                goodsListQueries.chosen(Set.of(row(GoodsFilter.Stage.CURRENT).key())));

        assertThat(chosen)
                .contains(new GoodsSelection.OfRanges(List.of(WINE.items(1, 2), WINE.items(4, 6), WINE.items(8, 11))));
    }

    @Test
    void theCaseAndTheLotCountOnlyWhatIsLeft() {
        assertThat(WINE.asShop(() -> APPLICATION
                        .the(UnitListQueries.class)
                        .page(ListQuery.FIRST_PAGE)
                        .rows()))
                .extracting(UnitListQueries.UnitRow::items)
                .contains(Map.of(WINE.ref(), 9L));
        assertThat(WINE.asBrand(() -> APPLICATION
                        .the(LotService.class)
                        .page(new ListQuery("Partly sold wine", "", false, 1, 5))
                        .rows()))
                .extracting(LotService.LotRow::items, LotService.LotRow::unsold)
                .containsExactly(tuple(60L, 57L));
    }

    @Test
    void theSoldItemsShowTheirLot() {
        GoodsSumKey sold = WINE.asShop(() -> row(GoodsFilter.Stage.SOLD).group());

        assertThat(WINE.asShop(() -> APPLICATION
                        .the(PrintedLotNumberLookup.class)
                        .among(
                                List.of(sold),
                                APPLICATION.the(GoodsNameQueries.class).products(List.of(new BatchRef(WINE.ref()))))))
                .containsEntry(sold, Set.of(TestChannel.LOT));
    }

    private GoodsRow row(GoodsFilter.Stage stage) {
        return goodsListQueries
                .list(new GoodsFilter("", WINE.product(), "", "", stage), ListQuery.FIRST_PAGE)
                .rows()
                .getFirst();
    }
}
