package com.jitrace.app.web.console.trace;

import com.jitrace.app.goods.lot.MaterialUnit;
import com.jitrace.app.supply.trace.FaultImpactSummary;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.insight.TraceNames;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Words the numbers of an {@link FaultImpactSummary}. */
@RequestScoped
public class ImpactWording {
    private final TraceNames names;
    private final Shell shell;

    @Inject
    ImpactWording(TraceNames names, Shell shell) {
        this.names = names;
        this.shell = shell;
    }

    /** One number with its label. */
    public record Line(String what, long items) {}

    public List<Line> of(FaultImpactSummary known) {
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(shell.say("trace.reach.items"), known.items()));
        Map<String, Long> byProduct = new TreeMap<>();
        known.byBatch().forEach((ref, items) -> byProduct.merge(names.productOf(ref), items, Long::sum));
        byProduct.forEach((product, items) -> lines.add(new Line("– " + product, items)));
        lines.add(new Line(shell.say("trace.reach.finished"), known.finished()));
        Map<String, Long> finished = new TreeMap<>(known.byStatus());
        finished.remove(ItemState.CONSUMED);
        finished.forEach((status, items) -> lines.add(new Line(
                "– " + shell.say(status.equals(ItemState.RELEASED) ? "status.in-market" : "status." + status), items)));
        lines.add(new Line(shell.say("trace.reach.on-the-way"), known.onTheWay()));
        new TreeMap<>(known.held())
                .forEach((party, items) ->
                        lines.add(new Line(shell.say("trace.reach.held", names.party(party)), items)));
        lines.add(new Line(shell.say("trace.sealed"), known.sealed()));
        new TreeMap<>(known.stock())
                .forEach((party, pieces) -> lines.add(new Line(
                        known.unit() == MaterialUnit.PIECE
                                ? shell.say("trace.reach.stock", names.party(party))
                                : shell.say(
                                        "material.in-stock-of",
                                        names.party(party),
                                        shell.say("material.unit." + known.unit())),
                        known.unit().whole(pieces))));
        return lines;
    }
}
