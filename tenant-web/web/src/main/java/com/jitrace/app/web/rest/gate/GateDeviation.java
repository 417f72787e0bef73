package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.specification.SpecificationComparison;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A value of a part that deviates from its specification")
public record GateDeviation(
        String name,
        SpecificationComparison.Kind kind,
        String expected,

        @Schema(description = "Empty if the value is missing")
        String found,

        @Schema(
                enumeration = {"maker", "gate"},
                description = "Who measured it")
        String by) {
    static List<GateDeviation> of(List<SpecificationDeviation> findings) {
        return findings.stream()
                .map(one -> new GateDeviation(
                        one.deviation().name(),
                        one.deviation().kind(),
                        one.deviation().expected(),
                        one.deviation().found(),
                        one.byMaker() ? "maker" : "gate"))
                .toList();
    }
}
