package com.jitrace.app.web.console.market;

import com.jitrace.app.goods.arrival.ConfirmingDeliveries;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Confirms deliveries, and says whether a partner records receipts, from whichever page shows them. */
@Named
@RequestScoped
public class ArrivalForm {
    private final ConfirmingDeliveries deliveries;
    private final Here here;
    private final Shell shell;

    @Inject
    ArrivalForm(ConfirmingDeliveries deliveries, Here here, Shell shell) {
        this.deliveries = deliveries;
        this.here = here;
        this.shell = shell;
    }

    /** @param row the receiver's party, and optionally a blank and a batch */
    public @Nullable String confirm(String row) {
        String[] parts = (row + " ").split(" ", -1);
        long items = deliveries.confirm(parts[0], parts[1]).orElse(0L);
        return items == 0
                ? shell.refuse(shell.say("arrival.nothing"))
                : shell.go(here.page().equals("case") ? "alerts" : here.again(), "arrival.confirmed", items);
    }

    public @Nullable String silence(String party) {
        return after(deliveries.setSilent(party, true));
    }

    public @Nullable String expectReceipts(String party) {
        return after(deliveries.setSilent(party, false));
    }

    private @Nullable String after(boolean saved) {
        return saved ? shell.go(here.again(), "arrival.saved") : shell.refuse(shell.say("tiers.unknown"));
    }
}
