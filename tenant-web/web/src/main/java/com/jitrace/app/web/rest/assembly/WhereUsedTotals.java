package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.supply.trace.FaultImpactSummary;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "TraceReach", description = "Everything that now contains some of the goods, at any depth, in numbers")
public record WhereUsedTotals(
        @Schema(description = "Items from which the search started")
        long parts,

        @Schema(description = "Items that contain one of them, including those that are built into others")
        long items,

        @Schema(description = "Of the items: not built into anything")
        long finished,

        @Schema(description = "The items that this organisation may see, by status")
        Map<String, Long> status,

        @Schema(description = "Of the released items: shipped and not received")
        long onTheWay,

        @Schema(description = "The other released items, by their holder's party")
        Map<String, Long> held,

        @Schema(description = "Of the items: not visible to this organisation")
        long sealed,

        @Schema(description = "Counted pieces or whole units in stock, by party")
        Map<String, Long> stock,

        @Schema(description = "Whether the count stopped at 5,000,000 items")
        boolean cut) {

    public static WhereUsedTotals of(FaultImpactSummary reach) {
        return new WhereUsedTotals(
                reach.parts(),
                reach.items(),
                reach.finished(),
                reach.byStatus(),
                reach.onTheWay(),
                reach.held(),
                reach.sealed(),
                reach.stock().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, one -> reach.unit().whole(one.getValue()))),
                reach.cut());
    }
}
