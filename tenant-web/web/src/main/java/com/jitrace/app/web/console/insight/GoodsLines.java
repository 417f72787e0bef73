package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.CountingRecalled;
import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsRow;
import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.insight.stock.ListingGoods;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.sync.readmodel.GoodsGroup;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts a page of the list of goods into words. */
@RequestScoped
public class GoodsLines {
    private final ListingGoods listing;
    private final CountingRecalled recalls;
    private final KnownNames names;
    private final Phrases phrases;
    private final Shell shell;

    @Inject
    GoodsLines(ListingGoods listing, CountingRecalled recalls, KnownNames names, Phrases phrases, Shell shell) {
        this.listing = listing;
        this.recalls = recalls;
        this.names = names;
        this.phrases = phrases;
        this.shell = shell;
    }

    /**
     * A row in words.
     *
     * @param state issued, released, incoming, way, late, delivered, sold or another status
     * @param acts what can be recorded next, the likeliest first; separated by blanks
     * @param units the cases and pallets in which the goods arrive, in words, or ""
     */
    public record GoodsLine(GoodsRow row, String product, String state, String acts, long recalled, String units) {}

    ListPage<GoodsLine> page(GoodsFilter filter, ListingGoods.Sorting sorting, int number) {
        ListPage<GoodsRow> page = listing.page(filter, sorting, number);
        List<GoodsGroup> groups = page.map(GoodsRow::group).rows();
        Map<String, KnownNames.BatchProduct> products =
                names.products(groups.stream().map(GoodsGroup::ref).toList());
        Map<GoodsGroup, Long> recalled = recalls.among(groups, products);
        Map<GoodsGroup, List<String>> units = listing.arrivingIn(groups);
        return page.map(row -> new GoodsLine(
                row,
                Optional.ofNullable(products.get(row.group().ref()))
                        .map(KnownNames.BatchProduct::name)
                        .orElse(row.group().ref()),
                state(row),
                acts(row),
                recalled.getOrDefault(row.group(), 0L),
                Optional.ofNullable(units.get(row.group()))
                        .map(labels -> shell.say("goods.named-unit", phrases.some(labels)))
                        .orElse("")));
    }

    private static String state(GoodsRow row) {
        if (!row.group().isOnTheWay()) {
            return row.group().status();
        } else if (row.delivered()) {
            return "delivered";
        }
        return row.late() ? "late" : row.movable() ? "incoming" : "way";
    }

    private static String acts(GoodsRow row) {
        if (row.group().isOnTheWay()) {
            return "receive";
        }
        return row.group().status().equals(ItemState.ISSUED) ? "release" : "ship sell pack";
    }
}
