package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductDraftService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Throws drafts of products away. */
@Named
@RequestScoped
public class ProductsPage {

    private final ProductDraftService productDraftService;

    private final ConsolePageContext consolePageContext;

    @Inject
    ProductsPage(ProductDraftService productDraftService, ConsolePageContext consolePageContext) {
        this.productDraftService = productDraftService;

        this.consolePageContext = consolePageContext;
    }

    public String discard(String gtin) {
        productDraftService.discard(gtin);
        return consolePageContext.go("products", "draft.discarded");
    }
}
