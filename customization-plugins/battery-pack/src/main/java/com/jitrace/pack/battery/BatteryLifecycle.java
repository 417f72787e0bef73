package com.jitrace.pack.battery;

import static com.jitrace.pack.battery.BatteryFields.COLLECT;
import static com.jitrace.pack.battery.BatteryFields.RECYCLE;
import static com.jitrace.pack.battery.BatteryFields.REPURPOSE;
import static com.jitrace.pack.battery.BatteryFields.RESULT;
import static com.jitrace.pack.battery.BatteryFields.SUCCESSOR;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import java.util.List;

/** What the business steps of one battery mean for its passport and its brand. */
record BatteryLifecycle(ItemContext item) {
    List<Finding> check(ProcessStep step) {
        return step.is(REPURPOSE)
                        && !step.values().has(SUCCESSOR)
                        && item.last(RECYCLE.id()).isEmpty()
                        && new BatteryPassportObligation(item).applies()
                ? List.of(Finding.warn("rule.successor"))
                : List.of();
    }

    List<Finding> reactTo(ProcessStep step) {
        if (step.values().is(RESULT, "damaged")) {
            return List.of(Finding.warn("notice.damaged"));
        }
        if (item.passport().isEmpty()) {
            return List.of();
        }
        if (step.is(RECYCLE)) {
            return List.of(Finding.note("notice.end-passport"));
        }
        return step.is(COLLECT) || step.is(REPURPOSE) ? List.of(Finding.note("notice.status")) : List.of();
    }
}
