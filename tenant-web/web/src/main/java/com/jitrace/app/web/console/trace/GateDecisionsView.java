package com.jitrace.app.web.console.trace;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.assembly.FinalInspectionService;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Words what the works decided about one item: at its gates, by holds, and at the assembly bench. */
@RequestScoped
public class GateDecisionsView {
    private static final Set<Role> READERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR);

    /** @param details reasons, measured values and the person's words */
    public record Line(long at, String what, String by, String details) {}

    private final DecidedScanQueries decidedScanQueries;
    private final PartHoldService partHoldService;
    private final FinalInspectionService finalInspectionService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;

    @Inject
    GateDecisionsView(
            DecidedScanQueries decidedScanQueries,
            PartHoldService partHoldService,
            FinalInspectionService finalInspectionService,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.decidedScanQueries = decidedScanQueries;
        this.partHoldService = partHoldService;
        this.finalInspectionService = finalInspectionService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /** Oldest first. */
    List<Line> of(TraceNode.Items item) {
        if (!isReader()) {
            return List.of();
        }
        BatchRef ref = item.items().ref();
        int index = item.items().first();
        List<Line> lines = new ArrayList<>();
        decidedScanQueries.about(ref, index).forEach(scan -> lines.add(line(scan)));
        for (PartHold hold : partHoldService.everOn(item.state().lot(), ref, index)) {
            lines.add(new Line(
                    hold.placedAt(),
                    consolePageContext.say("quality.step.HELD"),
                    hold.placedByName(),
                    StandardHoldReasons.translated(hold.reason(), consolePageContext.text())));
            if (!hold.isInForce()) {
                lines.add(new Line(
                        hold.liftedAt(),
                        consolePageContext.say("receiving.lifted"),
                        hold.liftedByName(),
                        hold.liftedWords()));
            }
        }
        finalInspectionService
                .steps(ref, index)
                .forEach(step -> lines.add(new Line(
                        step.at(),
                        consolePageContext.say("assembly.step." + step.kind()),
                        step.byName(),
                        step.words())));
        lines.sort(Comparator.comparingLong(Line::at));
        return lines;
    }

    private boolean isReader() {
        return READERS.stream().anyMatch(user.required()::has);
    }

    private String what(GateScan scan) {
        if (scan.decision() == GateVerdictKind.ACCEPT && !scan.overrules().isEmpty()) {
            return consolePageContext.say("receiving.let-in-by-exception");
        }
        if (scan.awaitsSample()) {
            return consolePageContext.say("receiving.of-unit", consolePageContext.say("receiving.decision.SAMPLE_DUE"));
        }
        return consolePageContext.say(
                scan.unit().isPresent() ? "receiving.of-unit" : "receiving.of-part",
                consolePageContext.say(
                        scan.isGoodSample() ? "receiving.decision.SAMPLED" : "deliveries." + scan.decision()));
    }

    private Line line(GateScan scan) {
        List<String> details = new ArrayList<>();
        if (scan.awaitsRecord()) {
            details.add(consolePageContext.say("receiving.unrecorded"));
        } else if (!scan.isGoodSample()) {
            scan.reasons().forEach(reason -> details.add(consolePageContext.say("receiving.reason." + reason)));
        }
        scan.unit().stream()
                .flatMap(unit -> unit.troubles().stream())
                .forEach(some -> details.add(
                        consolePageContext.say("receiving.kept-out", consolePageContext.items(some.shown()))));
        details.addAll(scan.measuredValues());
        if (!scan.words().isEmpty()) {
            details.add(scan.words(consolePageContext.text().language()));
        }
        return new Line(scan.decidedAt(), what(scan), scan.decidedByName(), String.join(" · ", details));
    }
}
