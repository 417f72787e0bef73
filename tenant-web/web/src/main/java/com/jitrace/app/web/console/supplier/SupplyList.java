package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.link.ListingSupplies;
import com.jitrace.app.supply.link.SupplyShipment;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows which of the newest shipments under the maker's codes have not reached their manufacturer's records. */
@Named
@RequestScoped
public class SupplyList {
    private @Nullable List<ListingSupplies.ListedSupply> unfinished;
    private final ListingSupplies listing;
    private final Shell shell;

    @Inject
    SupplyList(ListingSupplies listing, Shell shell) {
        this.listing = listing;
        this.shell = shell;
    }

    public List<ListingSupplies.ListedSupply> unfinished() {
        if (unfinished == null) {
            unfinished = listing.list(0).stream()
                    .filter(one -> one.shipment().stage() != SupplyShipment.SupplyStage.SHIPPED)
                    .toList();
        }
        return unfinished;
    }

    public String state(SupplyShipment one) {
        return switch (one.stage()) {
            case FAILED -> shell.say("supply.failed", one.failureIn(shell.text().language()));
            case ISSUING -> shell.say("supply.at-customer");
            default -> shell.say("supply.under-way");
        };
    }
}
