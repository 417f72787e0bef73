package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Shell;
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
    private final Shell shell;

    @Inject
    ProductWithdrawalBean(ProductService productService, PageAddress pageAddress, Shell shell) {
        this.productService = productService;
        this.pageAddress = pageAddress;
        this.shell = shell;
    }

    public @Nullable String withdraw() {
        return productService.withdraw(pageAddress.text("id"))
                ? shell.go("products", "product.withdrawn")
                : shell.refuse(shell.say("order.unknown-product"));
    }
}
