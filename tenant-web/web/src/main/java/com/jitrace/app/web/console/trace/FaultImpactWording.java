package com.jitrace.app.web.console.trace;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.trace.FaultImpactSummary;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Words the numbers of an {@link FaultImpactSummary}. */
@RequestScoped
public class FaultImpactWording {
    private final DisplayNameLookup displayNameLookup;
    private final ConsolePageContext consolePageContext;

    @Inject
    FaultImpactWording(DisplayNameLookup displayNameLookup, ConsolePageContext consolePageContext) {
        this.displayNameLookup = displayNameLookup;
        this.consolePageContext = consolePageContext;
    }

    /** One number with its label. */
    public record Line(String what, long items) {}

    public List<Line> of(FaultImpactSummary known) {
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(consolePageContext.say("trace.reach.items"), known.items()));
        Map<String, Long> byProduct = new TreeMap<>();
        known.byBatch().forEach((ref, items) -> byProduct.merge(displayNameLookup.productOf(ref), items, Long::sum));
        byProduct.forEach((product, items) -> lines.add(new Line("– " + product, items)));
        lines.add(new Line(consolePageContext.say("trace.reach.finished"), known.finished()));
        Map<String, Long> finished = new TreeMap<>(known.byStatus());
        finished.remove(ItemState.CONSUMED);
        finished.forEach((status, items) -> lines.add(new Line(
                "– "
                        + consolePageContext.say(
                                status.equals(ItemState.RELEASED) ? "status.in-market" : "status." + status),
                items)));
        lines.add(new Line(consolePageContext.say("trace.reach.on-the-way"), known.onTheWay()));
        new TreeMap<>(known.held())
                .forEach((party, items) -> lines.add(new Line(
                        consolePageContext.say("trace.reach.held", displayNameLookup.party(new PartyId(party))),
                        items)));
        lines.add(new Line(consolePageContext.say("trace.sealed"), known.sealed()));
        new TreeMap<>(known.stock())
                .forEach((party, pieces) -> lines.add(new Line(
                        known.unit() == MaterialMeasureUnit.PIECE
                                ? consolePageContext.say(
                                        "trace.reach.stock", displayNameLookup.party(new PartyId(party)))
                                : consolePageContext.say(
                                        "material.in-stock-of",
                                        displayNameLookup.party(new PartyId(party)),
                                        consolePageContext.say("material.unit." + known.unit())),
                        known.unit().whole(pieces))));
        return lines;
    }
}
