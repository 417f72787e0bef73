package com.jitrace.app.web.console.insight;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductDraftService;
import com.jitrace.app.goods.printing.CodeOrderImporter;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brand's products: page by page, as drafts, and for choosing in forms. */
@Named
@RequestScoped
public class ProductList {
    /** Forms that offer more products or orders are made only when they are opened, so that the lists behind them stay fast. */
    private static final int CHOICES_AT_ONCE_MAX = 200;

    private final ProductListQueries productListQueries;
    private final ProductDraftService productDraftService;
    private @Nullable List<ProductListQueries.ProductName> names;
    private @Nullable List<ProductListQueries.OrderName> orders;
    private @Nullable List<ProductDraftService.DraftName> drafts;
    private @Nullable Boolean many;
    private final PageAddress pageAddress;

    @Inject
    ProductList(
            ProductListQueries productListQueries, ProductDraftService productDraftService, PageAddress pageAddress) {
        this.pageAddress = pageAddress;
        this.productListQueries = productListQueries;
        this.productDraftService = productDraftService;
    }

    public DatabasePagedListSource<ProductListQueries.ProductRow> rows() {
        return productListQueries::products;
    }

    /** The hash of a product's main picture, or "". */
    public String picture(Product product) {
        return product.sheet().pictures().stream().findFirst().orElse("");
    }

    public List<ProductDraftService.DraftName> drafts() {
        if (drafts == null) {
            drafts = productDraftService.all();
        }
        return drafts;
    }

    public List<ProductListQueries.ProductName> names() {
        if (names == null) {
            names = productListQueries.names();
        }
        return names;
    }

    /** Those that were ticked in the list; else all, if one order takes so many, or those of the form that was sent. */
    public List<ProductListQueries.ProductName> orderable() {
        List<String> ticked = pageAddress.texts("ticked");
        return ticked.isEmpty() && names().size() <= CodeOrderImporter.ROWS_MAX
                ? names()
                : names().stream()
                        .filter(one -> ticked.contains(one.gtin())
                                || !pageAddress.texts("quantity-" + one.gtin()).isEmpty())
                        .toList();
    }

    public List<ProductListQueries.OrderName> orders() {
        if (orders == null) {
            orders = productListQueries.certifiedOrders();
        }
        return orders;
    }

    public boolean isMany() {
        if (many == null) {
            many = Math.max(productListQueries.productCount(), productListQueries.orderCount()) > CHOICES_AT_ONCE_MAX;
        }
        return many;
    }
}
