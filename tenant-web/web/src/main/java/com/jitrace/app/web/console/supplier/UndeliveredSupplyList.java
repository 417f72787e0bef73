package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.link.SupplyShipment;
import com.jitrace.app.supply.link.SupplyShipmentListService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows which of the newest shipments under the maker's codes have not reached their manufacturer's records. */
@Named
@RequestScoped
public class UndeliveredSupplyList {
    private @Nullable List<SupplyShipmentListService.ListedSupply> unfinished;
    private final SupplyShipmentListService supplyShipmentListService;
    private final ConsolePageContext consolePageContext;

    @Inject
    UndeliveredSupplyList(SupplyShipmentListService supplyShipmentListService, ConsolePageContext consolePageContext) {
        this.supplyShipmentListService = supplyShipmentListService;
        this.consolePageContext = consolePageContext;
    }

    public List<SupplyShipmentListService.ListedSupply> unfinished() {
        if (unfinished == null) {
            unfinished = supplyShipmentListService.list(0).stream()
                    .filter(one -> one.shipment().getStage() != SupplyShipment.SupplyStage.SHIPPED)
                    .toList();
        }
        return unfinished;
    }

    public String state(SupplyShipment one) {
        return switch (one.getStage()) {
            case FAILED ->
                consolePageContext.say(
                        "supply.failed",
                        one.failureIn(consolePageContext.text().language()).orElse(""));
            case ISSUING -> consolePageContext.say("supply.at-customer");
            default -> consolePageContext.say("supply.under-way");
        };
    }
}
