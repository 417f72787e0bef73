package com.jitrace.app.consumer.verification;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.goods.arrival.DeliveryConfirmationQueries;
import com.jitrace.app.goods.catalogue.PresentingBrand;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.delivery.MissingGoodsQueries;
import com.jitrace.app.goods.mark.GoodsMark;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.supplied.SupplyLinkQueries;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;
import org.hibernate.Session;

/**
 * Which of the brand's own tables have something about a batch. Most batches have nothing, so their verdicts ask none of them.
 *
 * @param homeCountries those of the brand's own sites, with blanks between them
 */
record BatchFlags(
        boolean anyMissing,
        boolean anyMarked,
        boolean anyDoubted,
        boolean anySupplied,
        boolean anyConfirmed,
        boolean territoryHidden,
        String homeCountries) {
    static BatchFlags read(Session session, String ref, String productId) {
        return Sql.of(
                        "SELECT ? AS any_missing, ? AS any_marked, EXISTS (?) AS any_doubted, ? AS any_supplied,"
                                + " ? AS any_confirmed, ? AS territory_hidden, (?) AS home_countries",
                        MissingGoodsQueries.anyOf(ref),
                        GoodsMarkRepository.anyOf(ref, productId),
                        AlertRepository.doubtedItems(ref),
                        SupplyLinkQueries.anyOf(ref),
                        DeliveryConfirmationQueries.anyOf(ref),
                        PresentingBrand.HIDES_TERRITORIES,
                        SiteRepository.ownCountries())
                .list(session, BatchFlags.class)
                .getFirst();
    }

    boolean isMissing(Session session, IssuedItem item, ItemState state) {
        return anyMissing && new MissingGoodsQueries(session).contains(item.ref(), item.index(), state);
    }

    GoodsMark mark(Session session, IssuedItem item) {
        return anyMarked ? new GoodsMarkRepository(session).of(item.ref(), item.index(), item.productId()) : GoodsMark.NONE;
    }

    boolean isDoubted(Session session, IssuedItem item) {
        return anyDoubted
                && Sql.of(
                                        "SELECT COUNT(*) FROM (?) d WHERE item_index = ?",
                                        AlertRepository.doubtedItems(item.ref()),
                                        item.index())
                                .number(session)
                        > 0;
    }

    boolean isSupplied(Session session, IssuedItem item, ItemState state) {
        return anySupplied
                && state.status().equals(ItemState.SOLD)
                && new SupplyLinkQueries(session).standInOf(item.ref(), item.index()).isPresent();
    }

    List<String> homes() {
        return homeCountries.isEmpty() ? List.of() : List.of(homeCountries.split(" "));
    }
}
