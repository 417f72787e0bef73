package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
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
public class CodeOrdersPage {
    private final CodeOrderService codeOrderService;
    private final ProductListQueries productListQueries;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;
    private final CodeOrderWording codeOrderWording;

    private String product = "";
    private int count = 1000;
    private @Nullable List<CodeOrderWording.Row> opened;
    private @Nullable Map<String, Long> items;
    private long left = -1;

    @Inject
    CodeOrdersPage(
            CodeOrderService codeOrderService,
            ProductListQueries productListQueries,
            ConsolePageContext consolePageContext,
            PageAddress pageAddress,
            CodeOrderWording codeOrderWording) {
        this.codeOrderService = codeOrderService;
        this.productListQueries = productListQueries;
        this.consolePageContext = consolePageContext;
        this.pageAddress = pageAddress;
        this.codeOrderWording = codeOrderWording;
    }

    @PostConstruct
    void begin() {
        product = pageAddress.text("product");
    }

    public @Nullable String order() {
        CodeOrderService.Order outcome = codeOrderService.order(new ProductId(product), count);
        if (outcome instanceof CodeOrderService.NotOrdered not) {
            return consolePageContext.refuseAt(
                    product.isEmpty() ? "product" : "count", consolePageContext.say(not.code(), not.argument()));
        }
        return consolePageContext.go(
                "codes",
                "codes.ordered",
                count,
                ((CodeOrderService.Ordered) outcome).ref().value());
    }

    /** Codes that can still be ordered. */
    public long left() {
        if (left < 0) {
            left = codeOrderService.left();
        }
        return left;
    }

    public int most() {
        return CodeOrderService.CODES_MAX;
    }

    public DatabasePagedListSource<CodeOrderWording.Row> rows() {
        return query -> productListQueries
                .orders(new ProductId(pageAddress.text("product")), query)
                .load(codeOrderWording::of);
    }

    /** The order that the address names, if it is on the chain. */
    public List<CodeOrderWording.Row> opened() {
        if (opened == null) {
            opened = codeOrderService.find(new BatchRef(pageAddress.text("batch"))).stream()
                    .flatMap(one -> codeOrderWording.of(List.of(one)).stream())
                    .filter(CodeOrderWording.Row::isThere)
                    .toList();
        }
        return opened;
    }

    /** How many items of the opened order have this status. */
    public long items(String status) {
        if (items == null) {
            items = productListQueries.itemsOf(new BatchRef(pageAddress.text("batch")));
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
