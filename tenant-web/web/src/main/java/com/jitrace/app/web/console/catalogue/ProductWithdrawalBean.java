package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Withdraws a product. */
@Named
@RequestScoped
public class ProductWithdrawalBean {
    private final ProductService productService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ProductWithdrawalBean(
            ProductService productService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.productService = productService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String withdraw() {
        return productService.withdraw(new ProductId(pageAddress.text("id")))
                ? consolePageContext.go("products", "product.withdrawn")
                : consolePageContext.refuse(consolePageContext.say("order.unknown-product"));
    }
}
