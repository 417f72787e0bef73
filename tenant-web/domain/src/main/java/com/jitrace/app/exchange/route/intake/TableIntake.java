package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.DocumentOutcome;
import com.jitrace.app.exchange.route.Route;
import com.jitrace.app.exchange.route.RouteFault;
import com.jitrace.app.goods.fileimport.ImportFile;
import com.jitrace.app.goods.fileimport.ImportingMovements;
import com.jitrace.app.goods.fileimport.RowFault;
import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.insight.stock.OwnTrade;
import com.jitrace.app.text.Texts;
import com.jitrace.app.text.Translated;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Imports a table as the console does. The import knows a file that it has recorded, so a crash before the receipt does no harm. */
@ApplicationScoped
class TableIntake {
    private final ImportingMovements importing;
    private final OwnTrade trade;
    private final KnownNames names;

    @Inject
    TableIntake(ImportingMovements importing, OwnTrade trade, KnownNames names) {
        this.importing = importing;
        this.trade = trade;
        this.names = names;
    }

    DocumentOutcome take(Route route, byte[] file) {
        return outcome(
                route,
                importing.read(route.setting("act"), file, trade.profile().zone()),
                List.of());
    }

    private DocumentOutcome outcome(Route route, ImportingMovements.Outcome step, List<RouteFault> faults) {
        return switch (step) {
            case ImportingMovements.DryRun dryRun -> {
                List<RouteFault> found = dryRun.faults().stream()
                        .map(fault -> fault(dryRun.file(), fault))
                        .toList();
                yield outcome(
                        route,
                        importing.commit(dryRun.id(), route.setting("on-fault").equals("rest")),
                        found);
            }
            case ImportingMovements.Receipt receipt -> {
                Set<Integer> leftOut = Set.copyOf(receipt.leftOut());
                yield new DocumentOutcome(
                        DocumentOutcome.State.PENDING,
                        receipt.items(),
                        receipt.submissions(),
                        "",
                        RouteFault.withFindings(
                                faults.stream()
                                        .filter(fault -> leftOut.contains(fault.line()))
                                        .toList(),
                                receipt.findings()));
            }
            case ImportingMovements.NotTaken not ->
                faults.isEmpty()
                        ? DocumentOutcome.failed(RouteFault.worded(
                                not.code(), Translated.by(language -> not.why().in(Texts.in(language)))))
                        : DocumentOutcome.failed(faults);
        };
    }

    private RouteFault fault(ImportFile file, RowFault fault) {
        return new RouteFault(
                file.table().line(fault.row()),
                fault.column(),
                fault.value(),
                fault.code(),
                Translated.by(language -> fault.sentence(
                        Texts.in(language), file, party -> names.parties().getOrDefault(party, party))),
                fault.suggestion());
    }
}
