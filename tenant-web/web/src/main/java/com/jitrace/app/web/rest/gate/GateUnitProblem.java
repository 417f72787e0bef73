package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateRefusalReason;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "GateUnitTrouble", description = "Parts of a unit that must not come in")
public record GateUnitProblem(
        @Schema(description = "Like 7F3KQ/1-2") String items, List<GateRefusalReason> reasons) {
    static List<GateUnitProblem> of(GatePartUnit unit) {
        return unit.troubles().stream()
                .map(some -> new GateUnitProblem(some.shown(), some.reasons()))
                .toList();
    }
}
