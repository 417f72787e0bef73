package com.jitrace.app.web.console.supplier;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.packing.CasePackingService;
import com.jitrace.app.supply.part.PartPackingService;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lets a supplier pack registered parts into cases. */
@Named
@RequestScoped
public class PartPackingBean {
    private final SupplierCodeRangeBean parts;
    private final PartPackingService partPackingService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;
    private int each = 100;

    @Inject
    PartPackingBean(
            SupplierCodeRangeBean parts,
            PartPackingService partPackingService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.parts = parts;
        this.partPackingService = partPackingService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String pack() {
        if (!parts.isReady()) {
            return null;
        }
        CasePackingService.Outcome result = partPackingService.pack(
                parts.getRange().selection(), each, parts.getPlace().where());
        if (result instanceof CasePackingService.Packed packed) {
            return consolePageContext.go("supplies", "cases.packed", packed.items(), packed.cases());
        }
        CasePackingService.Stopped stopped = (CasePackingService.Stopped) result;
        return movementResultMessages.tell("supplies", "pack", new RecordingResult.NotRecorded(stopped.refusals()));
    }

    public int getEach() {
        return each;
    }

    public void setEach(int each) {
        this.each = each;
    }
}
