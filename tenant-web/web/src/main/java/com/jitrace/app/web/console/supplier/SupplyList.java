package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.link.SupplyListService;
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
    private @Nullable List<SupplyListService.ListedSupply> unfinished;
    private final SupplyListService supplyListService;
    private final Shell shell;

    @Inject
    SupplyList(SupplyListService supplyListService, Shell shell) {
        this.supplyListService = supplyListService;
        this.shell = shell;
    }

    public List<SupplyListService.ListedSupply> unfinished() {
        if (unfinished == null) {
            unfinished = supplyListService.list(0).stream()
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
