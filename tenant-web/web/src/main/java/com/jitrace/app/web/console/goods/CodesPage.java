package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Orders codes and shows the state of the orders. */
@Named
@RequestScoped
public class CodesPage {
    private final OrderingCodes ordering;
    private final ProductListQueries productListQueries;
    private final Shell shell;
    private final Here here;
    private final CodeOrderRows orderRows;

    private String product = "";
    private int count = 1000;
    private @Nullable List<CodeOrderRows.Row> opened;
    private @Nullable Map<String, Long> items;
    private long left = -1;

    @Inject
    CodesPage(
            OrderingCodes ordering,
            ProductListQueries productListQueries,
            Shell shell,
            Here here,
            CodeOrderRows orderRows) {
        this.ordering = ordering;
        this.productListQueries = productListQueries;
        this.shell = shell;
        this.here = here;
        this.orderRows = orderRows;
    }

    @PostConstruct
    void begin() {
        product = here.text("product");
    }

    public @Nullable String order() {
        OrderingCodes.Order outcome = ordering.order(product, count);
        if (outcome instanceof OrderingCodes.NotOrdered not) {
            return shell.refuseAt(product.isEmpty() ? "product" : "count", shell.say(not.code(), not.argument()));
        }
        return shell.go("codes", "codes.ordered", count, ((OrderingCodes.Ordered) outcome).ref());
    }

    /** Codes that can still be ordered. */
    public long left() {
        if (left < 0) {
            left = ordering.left();
        }
        return left;
    }

    public int most() {
        return OrderingCodes.CODES_MAX;
    }

    public RowSource<CodeOrderRows.Row> rows() {
        return query -> productListQueries.orders(here.text("product"), query).load(orderRows::of);
    }

    /** The order that the address names, if it is on the chain. */
    public List<CodeOrderRows.Row> opened() {
        if (opened == null) {
            opened = ordering.find(here.text("batch")).stream()
                    .flatMap(one -> orderRows.of(List.of(one)).stream())
                    .filter(CodeOrderRows.Row::isThere)
                    .toList();
        }
        return opened;
    }

    /** How many items of the opened order have this status. */
    public long items(String status) {
        if (items == null) {
            items = productListQueries.itemsOf(here.text("batch"));
        }
        return items.getOrDefault(status, 0L);
    }

    public String getProduct() {
        return product;
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? "" : product;
    }

    public int getCount() {
        return count;
    }

    public void setCount(int count) {
        this.count = count;
    }
}
