package com.jitrace.app.web.console.insight;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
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
    private final GoodsOverviewService goodsOverviewService;
    private final GoodsNameQueries goodsNameQueries;
    private final PageAddress pageAddress;
    private final Map<String, GoodsNameQueries.BatchProduct> products = new HashMap<>();
    private @Nullable List<PageRefreshQueries.Happening> newest;
    private @Nullable List<GoodsOverviewService.CheckedItem> checked;

    @Inject
    LatestMovementsAndTopItems(
            PageRefreshQueries pageRefreshQueries,
            GoodsOverviewService goodsOverviewService,
            GoodsNameQueries goodsNameQueries,
            PageAddress pageAddress) {
        this.pageRefreshQueries = pageRefreshQueries;
        this.goodsOverviewService = goodsOverviewService;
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

    public List<GoodsOverviewService.CheckedItem> oftenChecked() {
        if (checked == null) {
            checked = goodsOverviewService.oftenChecked(new ProductId(pageAddress.text("product")));
            products.putAll(goodsNameQueries.products(
                    checked.stream().map(GoodsOverviewService.CheckedItem::ref).toList()));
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
