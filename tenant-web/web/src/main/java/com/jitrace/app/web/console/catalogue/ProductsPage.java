package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductDrafts;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Throws drafts of products away. */
@Named
@RequestScoped
public class ProductsPage {

    private final ProductDrafts drafts;

    private final Shell shell;

    @Inject
    ProductsPage(ProductDrafts drafts, Shell shell) {
        this.drafts = drafts;

        this.shell = shell;
    }

    public String discard(String gtin) {
        drafts.discard(gtin);
        return shell.go("products", "draft.discarded");
    }
}
