package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.purchasing.PartOrderLinkService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Makes and shows the link with which a supplier sends the sheets of an order. */
@Named
@RequestScoped
public class PartOrderLinkBean {
    private final PartOrderLinkService partOrderLinkService;
    private final ConsolePageContext consolePageContext;
    private String link = "";

    @Inject
    PartOrderLinkBean(PartOrderLinkService partOrderLinkService, ConsolePageContext consolePageContext) {
        this.partOrderLinkService = partOrderLinkService;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String create(PartOrder.Key order) {
        link = partOrderLinkService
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
