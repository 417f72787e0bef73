package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.numbers.ChangeMarkQueries;
import com.jitrace.app.insight.numbers.OverviewQueries;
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
public class DashboardHighlights {
    private final ChangeMarkQueries changeMarkQueries;
    private final OverviewQueries overviewQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final PageAddress pageAddress;
    private final Map<String, GoodsNameQueries.BatchProduct> products = new HashMap<>();
    private @Nullable List<ChangeMarkQueries.Happening> newest;
    private @Nullable List<OverviewQueries.CheckedItem> checked;

    @Inject
    DashboardHighlights(
            ChangeMarkQueries changeMarkQueries,
            OverviewQueries overviewQueries,
            GoodsNameQueries goodsNameQueries,
            PageAddress pageAddress) {
        this.changeMarkQueries = changeMarkQueries;
        this.overviewQueries = overviewQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.pageAddress = pageAddress;
    }

    public List<ChangeMarkQueries.Happening> newest() {
        if (newest == null) {
            newest = changeMarkQueries.newest();
            products.putAll(goodsNameQueries.products(
                    newest.stream().map(ChangeMarkQueries.Happening::ref).toList()));
        }
        return newest;
    }

    public List<OverviewQueries.CheckedItem> oftenChecked() {
        if (checked == null) {
            checked = overviewQueries.oftenChecked(pageAddress.text("product"));
            products.putAll(goodsNameQueries.products(
                    checked.stream().map(OverviewQueries.CheckedItem::ref).toList()));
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
