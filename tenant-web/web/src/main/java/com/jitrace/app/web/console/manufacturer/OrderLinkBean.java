package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.purchasing.OrderLinkService;
import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Makes and shows the link with which a supplier sends the sheets of an order. */
@Named
@RequestScoped
public class OrderLinkBean {
    private final OrderLinkService links;
    private final Shell shell;
    private String link = "";

    @Inject
    OrderLinkBean(OrderLinkService links, Shell shell) {
        this.links = links;
        this.shell = shell;
    }

    public @Nullable String create(PartOrder.Key order) {
        link = links.create(order)
                .map(made -> shell.site() + made.path().reveal())
                .orElse("");
        return link.isEmpty() ? shell.refuse(shell.say("sheet.no-link")) : null;
    }

    /** Shown only in this answer. */
    public String link() {
        return link;
    }
}
