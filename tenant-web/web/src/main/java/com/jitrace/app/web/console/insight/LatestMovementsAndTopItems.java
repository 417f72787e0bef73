package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.numbers.GoodsOverviewQueries;
import com.jitrace.app.insight.numbers.PageRefreshQueries;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The newest movements and the items that are checked most, with the names of their products. */
@Named
@RequestScoped
public class LatestMovementsAndTopItems {
    private final PageRefreshQueries pageRefreshQueries;
    private final GoodsOverviewQueries goodsOverviewQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final PageAddress pageAddress;
    private final Map<String, GoodsNameQueries.BatchProduct> products = new HashMap<>();
    private @Nullable List<PageRefreshQueries.Happening> newest;
    private @Nullable List<GoodsOverviewQueries.CheckedItem> checked;

    @Inject
    LatestMovementsAndTopItems(
            PageRefreshQueries pageRefreshQueries,
            GoodsOverviewQueries goodsOverviewQueries,
            GoodsNameQueries goodsNameQueries,
            PageAddress pageAddress) {
        this.pageRefreshQueries = pageRefreshQueries;
        this.goodsOverviewQueries = goodsOverviewQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.pageAddress = pageAddress;
    }

    public List<PageRefreshQueries.Happening> newest() {
        if (newest == null) {
            newest = pageRefreshQueries.newest();
            products.putAll(goodsNameQueries.products(
                    newest.stream().map(PageRefreshQueries.Happening::ref).toList()));
        }
        return newest;
    }

    public List<GoodsOverviewQueries.CheckedItem> oftenChecked() {
        if (checked == null) {
            checked = goodsOverviewQueries.oftenChecked(pageAddress.text("product"));
            products.putAll(goodsNameQueries.products(
                    checked.stream().map(GoodsOverviewQueries.CheckedItem::ref).toList()));
        }
        return checked;
    }

    /** The product of a batch in one of the two lists. */
    public String product(String ref) {
        return Optional.ofNullable(products.get(ref))
                .map(GoodsNameQueries.BatchProduct::name)
                .orElse(ref);
    }
}
