package com.jitrace.app.web.console.supplier;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.packing.PackingIntoCases;
import com.jitrace.app.supply.part.PackingParts;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lets a supplier pack registered parts into cases. */
@Named
@RequestScoped
public class PackPartsForm {
    private final DrawnRangeForm parts;
    private final PackingParts packing;
    private final MovementOutcome outcome;
    private final Shell shell;
    private int each = 100;

    @Inject
    PackPartsForm(DrawnRangeForm parts, PackingParts packing, MovementOutcome outcome, Shell shell) {
        this.parts = parts;
        this.packing = packing;
        this.outcome = outcome;
        this.shell = shell;
    }

    public @Nullable String pack() {
        if (!parts.isReady()) {
            return null;
        }
        PackingIntoCases.Outcome result = packing.pack(
                parts.getRange().selection(), each, parts.getPlace().where());
        if (result instanceof PackingIntoCases.Packed packed) {
            return shell.go("supplies", "cases.packed", packed.items(), packed.cases());
        }
        PackingIntoCases.Stopped stopped = (PackingIntoCases.Stopped) result;
        return outcome.tell("supplies", "pack", new Recorded.NotRecorded(stopped.refusals()));
    }

    public int getEach() {
        return each;
    }

    public void setEach(int each) {
        this.each = each;
    }
}
