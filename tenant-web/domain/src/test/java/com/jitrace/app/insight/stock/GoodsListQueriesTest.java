package com.jitrace.app.insight.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.packing.CasePackingService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
@Tag("always")
class GoodsListQueriesTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final GoodsListQueries goodsListQueries = APPLICATION.the(GoodsListQueries.class);
    private final TestChannel wine = TestChannel.of("Listed wine");
    private final GoodsFilter all = new GoodsFilter("", wine.product(), "", "", GoodsFilter.Stage.CURRENT);

    private List<GoodsRow> rows() {
        return goodsListQueries
                .list(all, ListQuery.FIRST_PAGE.sortedBy("items", true))
                .rows();
    }

    @Test
    void aBrandSeesItsGoodsEverywhereAndAShopOnlyThoseThatItHasOrExpects() {
        wine.ship(wine.items(0, 29));
        wine.receive(wine.items(0, 19));
        wine.sell(wine.items(5, 6));

        assertThat(wine.asBrand(this::rows))
                .extracting(GoodsRow::items, GoodsRow::movable)
                .containsExactly(tuple(40, true), tuple(30, true), tuple(18, false), tuple(10, false));
        assertThat(wine.asShop(this::rows))
                .extracting(GoodsRow::items, GoodsRow::movable)
                .containsExactly(tuple(18, true), tuple(10, true));
        assertThat(wine.asBrand(() -> goodsListQueries.items(
                        new GoodsFilter(wine.ref(), ProductId.NONE, "", "DE", GoodsFilter.Stage.SOLD))))
                .isEqualTo(2);
        assertThat(wine.asBrand(() -> goodsListQueries.items(
                        new GoodsFilter("%", ProductId.NONE, "", "", GoodsFilter.Stage.CURRENT))))
                .isZero();
        assertThat(wine.asBrand(() -> goodsListQueries.items(
                        new GoodsFilter("酒", new ProductId("酒"), "酒", "酒", GoodsFilter.Stage.CURRENT))))
                .isZero();
        assertThatThrownBy(() -> wine.brand().as(Role.CLERK, this::rows)).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void aRowIsExactlyItsItemsAndNothingOnceItHasChanged() {
        wine.ship(wine.items(10, 14));
        List<GoodsRow> shown = wine.asBrand(this::rows);
        Set<String> stock = Set.of(shown.getFirst().key());
        GoodsSelection both = new GoodsSelection.OfRanges(List.of(wine.items(0, 9), wine.items(15, 59)));

        assertThat(wine.asBrand(() -> goodsListQueries.chosen(stock))).contains(both);
        assertThat(wine.asBrand(() ->
                        goodsListQueries.allBut(all, 95, Set.of(shown.get(1).key()))))
                .contains(both);
        assertThat(wine.asShop(() -> goodsListQueries.chosen(stock))).isEmpty();

        wine.ship(wine.items(0, 0));
        assertThat(wine.asBrand(() -> goodsListQueries.chosen(stock))).isEmpty();
        assertThat(wine.asBrand(() -> goodsListQueries.allBut(all, 95, Set.of())))
                .isEmpty();
    }

    @Test
    void aRowThatLiesOnAPalletTravelsAsThatPallet() {
        CasePackingService.Packed packed = (CasePackingService.Packed) wine.asBrand(() -> APPLICATION
                .the(CasePackingService.class)
                .pack(new CasePackingService.Line(wine.items(60, 71), "", 6, true), Optional.of(TestChannel.HAMBURG)));
        APPLICATION.settle();
        wine.ship(wine.asBrand(
                        () -> goodsListQueries.chosen(Set.of(rows().getLast().key())))
                .orElseThrow());

        assertThat(wine.asShop(() -> APPLICATION
                        .the(UnitListQueries.class)
                        .page(ListQuery.FIRST_PAGE)
                        .rows()))
                .extracting(UnitListQueries.UnitRow::cases, UnitListQueries.UnitRow::items)
                .contains(tuple(2, Map.of(wine.ref(), 12L)));
        GoodsSumKey incoming = wine.asShop(this::rows).getFirst().group();
        assertThat(wine.asShop(() -> goodsListQueries.arrivingIn(List.of(incoming))))
                .isEqualTo(Map.of(incoming, List.of(packed.pallet())));
    }

    @Test
    void anOrderNamesItsLastItemsThatAreNotReleased() {
        TestChannel.certified(wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReleaseGoodsCommand(wine.items(65, 79), Optional.empty()))));

        assertThat(wine.asBrand(APPLICATION.the(ProductListQueries.class)::unreleased))
                .containsEntry(new BatchRef(wine.ref()), new ProductListQueries.Unreleased(80, 99, 5));
    }

    @Test
    void pagesInTheOrderOfNamesHaveEachRowOnceAlsoBeyondTheFirstHolders() {
        TestChannel own = TestChannel.unshared("Many holders");
        TestSessions.inTransaction(own.brand().id(), session -> {
            for (int number = 10; number < 25; number++) {
                Sql.of(
                                "INSERT INTO partner (party_id, name, created_at) VALUES (?, ?, 0)",
                                "p" + number,
                                "Shop " + number)
                        .execute(session);
                Sql.of(
                                "INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, since) VALUES (?, ?, '', '', 'released', ?, 1, 0)",
                                own.ref(),
                                "p" + number,
                                own.product())
                        .execute(session);
            }
            return true;
        });
        Function<ListQuery, List<GoodsRow>> read = query -> own.asBrand(() -> goodsListQueries
                .list(GoodsFilter.of(GoodsFilter.Stage.CURRENT), query)
                .rows());

        for (boolean descending : List.of(false, true)) {
            List<GoodsRow> whole = read.apply(ListQuery.FIRST_PAGE.sortedBy("holder", descending));
            assertThat(whole).hasSize(17);
            assertThat(IntStream.rangeClosed(1, 5)
                            .boxed()
                            .flatMap(page -> read.apply(new ListQuery("", "holder", descending, page, 4)).stream()))
                    .containsExactlyElementsOf(whole);
        }
    }
}
