package com.jitrace.app.web.console.market;

import com.jitrace.app.goods.arrival.DeliveryConfirmationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Confirms deliveries, and says whether a partner records receipts, from whichever page shows them. */
@Named
@RequestScoped
public class DeliveryConfirmationBean {
    private final DeliveryConfirmationService deliveryConfirmationService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    DeliveryConfirmationBean(
            DeliveryConfirmationService deliveryConfirmationService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.deliveryConfirmationService = deliveryConfirmationService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** @param row the receiver's party, and optionally a blank and a batch */
    public @Nullable String confirm(String row) {
        String[] parts = (row + " ").split(" ", -1);
        long items = deliveryConfirmationService
                .confirm(new PartyId(parts[0]), new BatchRef(parts[1]))
                .orElse(0L);
        return items == 0
                ? consolePageContext.refuse(consolePageContext.say("arrival.nothing"))
                : consolePageContext.go(
                        pageAddress.page().equals("case") ? "alerts" : pageAddress.again(), "arrival.confirmed", items);
    }

    public @Nullable String silence(String party) {
        return after(deliveryConfirmationService.setSilent(new PartyId(party), true));
    }

    public @Nullable String expectReceipts(String party) {
        return after(deliveryConfirmationService.setSilent(new PartyId(party), false));
    }

    private @Nullable String after(boolean saved) {
        return saved
                ? consolePageContext.go(pageAddress.again(), "arrival.saved")
                : consolePageContext.refuse(consolePageContext.say("tiers.unknown"));
    }
}
