package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.insight.stock.GoodsRow;
import com.jitrace.app.insight.stock.PrintedLotNumberLookup;
import com.jitrace.app.insight.stock.StoppedCountService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Puts a page of the list of goods into words. */
@RequestScoped
public class GoodsListWording {
    private final GoodsListQueries goodsListQueries;
    private final StoppedCountService stoppedCountService;
    private final GoodsNameQueries goodsNameQueries;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PrintedLotNumberLookup printedLotNumberLookup;

    @Inject
    GoodsListWording(
            GoodsListQueries goodsListQueries,
            StoppedCountService stoppedCountService,
            GoodsNameQueries goodsNameQueries,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PrintedLotNumberLookup printedLotNumberLookup) {
        this.printedLotNumberLookup = printedLotNumberLookup;
        this.goodsListQueries = goodsListQueries;
        this.stoppedCountService = stoppedCountService;
        this.goodsNameQueries = goodsNameQueries;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
    }

    /**
     * A row in words.
     *
     * @param measure the product's unit, like 瓶, or ""
     * @param state issued, released, incoming, way, late, delivered, sold or another status
     * @param acts what can be recorded next, the likeliest first; separated by blanks
     * @param units the cases and pallets in which the goods arrive, in words, or ""
     */
    public record GoodsLine(
            GoodsRow goods,
            String product,
            String measure,
            String state,
            String acts,
            long recalled,
            long held,
            String units,
            List<String> lots,
            boolean hasItemsWithoutLot) {
        public GoodsSumKey group() {
            return goods.group();
        }

        public String count(Texts text) {
            return text.sayCounting(measure, "insight.items", goods.items());
        }

        public String allLots(Texts text) {
            return qualified(text, String.join("; ", lots));
        }

        /** Adds to the names of its lots that they do not cover all its items. */
        public String qualified(Texts text, String lotNames) {
            return hasItemsWithoutLot && !lots.isEmpty() ? text.say("goods.and-without-lot", lotNames) : lotNames;
        }
    }

    ListRows<GoodsLine> page(GoodsFilter filter, ListQuery query) {
        return goodsListQueries.list(filter, query).load(this::lines);
    }

    List<GoodsLine> oldest(GoodsFilter filter, int rowsMax) {
        return lines(goodsListQueries.oldest(filter, rowsMax));
    }

    private List<GoodsLine> lines(List<GoodsRow> rows) {
        List<GoodsSumKey> groups = rows.stream().map(GoodsRow::group).toList();
        Map<String, GoodsNameQueries.BatchProduct> products =
                goodsNameQueries.products(groups.stream().map(GoodsSumKey::ref).toList());
        Map<GoodsSumKey, Long> recalled = stoppedCountService.recalled(groups, products);
        Map<GoodsSumKey, Long> held = stoppedCountService.held(groups, products);
        Map<GoodsSumKey, List<String>> units = goodsListQueries.arrivingIn(groups);
        Map<GoodsSumKey, Set<String>> lots = printedLotNumberLookup.among(groups, products);
        return rows.stream()
                .map(row -> new GoodsLine(
                        row,
                        Optional.ofNullable(products.get(row.group().ref().value()))
                                .map(GoodsNameQueries.BatchProduct::name)
                                .orElse(row.group().ref().value()),
                        Optional.ofNullable(products.get(row.group().ref().value()))
                                .map(GoodsNameQueries.BatchProduct::unit)
                                .orElse(""),
                        state(row),
                        acts(row),
                        recalled.getOrDefault(row.group(), 0L),
                        held.getOrDefault(row.group(), 0L),
                        Optional.ofNullable(units.get(row.group()))
                                .map(labels -> partyPlaceAndTimeWording.some(labels.stream()
                                        .map(partyPlaceAndTimeWording::unit)
                                        .toList()))
                                .orElse(""),
                        lots.getOrDefault(row.group(), Set.of()).stream()
                                .filter(lot -> !lot.equals(PrintedLotNumberLookup.NO_LOT))
                                .toList(),
                        lots.getOrDefault(row.group(), Set.of()).contains(PrintedLotNumberLookup.NO_LOT)))
                .toList();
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
