package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.purchasing.SupplierUploadLinkService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Makes and shows the link with which a supplier sends the sheets of an order. */
@Named
@RequestScoped
public class SupplierUploadLinkBean {
    private final SupplierUploadLinkService supplierUploadLinkService;
    private final ConsolePageContext consolePageContext;
    private String link = "";

    @Inject
    SupplierUploadLinkBean(SupplierUploadLinkService supplierUploadLinkService, ConsolePageContext consolePageContext) {
        this.supplierUploadLinkService = supplierUploadLinkService;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String create(PartOrder.Key order) {
        link = supplierUploadLinkService
                .create(order)
                .map(made -> consolePageContext.site() + made.path().reveal())
                .orElse("");
        return link.isEmpty() ? consolePageContext.refuse(consolePageContext.say("sheet.no-link")) : null;
    }

    /** Shown only in this answer. */
    public String link() {
        return link;
    }
}
