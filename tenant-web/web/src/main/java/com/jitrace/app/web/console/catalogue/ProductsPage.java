package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductDraftService;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Throws drafts of products away. */
@Named
@RequestScoped
public class ProductsPage {

    private final ProductDraftService productDraftService;

    private final Shell shell;

    @Inject
    ProductsPage(ProductDraftService productDraftService, Shell shell) {
        this.productDraftService = productDraftService;

        this.shell = shell;
    }

    public String discard(String gtin) {
        productDraftService.discard(gtin);
        return shell.go("products", "draft.discarded");
    }
}
