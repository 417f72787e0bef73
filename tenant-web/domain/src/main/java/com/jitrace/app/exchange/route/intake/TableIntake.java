package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.DocumentOutcome;
import com.jitrace.app.exchange.route.Route;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteFault;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceipts;
import com.jitrace.app.goods.fileimport.ImportingMovements;
import com.jitrace.app.insight.stock.OwnTradeQueries;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.ImportOutcome;
import com.jitrace.app.organisation.importing.ImportingFiles;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.text.Texts;
import com.jitrace.app.text.Translated;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Imports a table as the console does. The import knows a file that it has recorded, so a crash before the receipt does no harm. */
@ApplicationScoped
class TableIntake {
    private final ImportingMovements importing;
    private final OwnTradeQueries ownTradeQueries;
    private final RouteReceipts receipts;
    private final ImportingFiles files;

    @Inject
    TableIntake(
            ImportingMovements importing,
            OwnTradeQueries ownTradeQueries,
            RouteReceipts receipts,
            ImportingFiles files) {
        this.files = files;
        this.receipts = receipts;
        this.importing = importing;
        this.ownTradeQueries = ownTradeQueries;
    }

    RouteReceipt take(Route route, RouteDocument document, byte[] file) {
        List<String> ignored = Stream.of(route.setting("ignore").split("[,，、]", -1))
                .filter(header -> !header.isBlank())
                .toList();
        ImportOutcome read = importing.read(
                route.setting("act"), file, ownTradeQueries.profile().zone(), ignored);
        String staged =
                read instanceof ImportOutcome.Preview preview ? preview.file().id() : "";
        return receipts.issue(
                route,
                new RouteDocument(document.id(), document.name(), document.arrival(), staged),
                outcome(route, read, List.of()));
    }

    DocumentOutcome runAgain(Route route, String staged) {
        return outcome(route, files.look(staged, FileCheck.Window.NONE), List.of());
    }

    private DocumentOutcome outcome(Route route, ImportOutcome step, List<RouteFault> faults) {
        return switch (step) {
            case ImportOutcome.Preview dryRun -> {
                List<RouteFault> found = dryRun.check().faults().stream()
                        .map(fault -> fault(dryRun.check().file(), fault))
                        .toList();
                yield outcome(
                        route,
                        importing.commit(
                                dryRun.file().id(), route.setting("on-fault").equals("rest")),
                        found);
            }
            case ImportOutcome.Receipt running
            when !running.isRecorded() ->
                DocumentOutcome.failed(RouteFault.worded("movements.running", Translated.of("movements.running")));
            case ImportOutcome.Receipt receipt -> {
                Set<Integer> leftOut = Set.copyOf(receipt.leftOut());
                yield new DocumentOutcome(
                        DocumentOutcome.State.PENDING,
                        receipt.file().recorded(),
                        receipt.file().submissions(),
                        "",
                        RouteFault.withFindings(
                                faults.stream()
                                        .filter(fault -> leftOut.contains(fault.line()))
                                        .toList(),
                                receipt.findings()));
            }
            case ImportOutcome.Unknown gone -> DocumentOutcome.failed(RouteFault.of("routes.file-forgotten"));
            case ImportOutcome.Refused(FieldFault not) ->
                faults.isEmpty()
                        ? DocumentOutcome.failed(RouteFault.worded(
                                not.code(), Translated.by(language -> not.why().in(Texts.in(language)))))
                        : DocumentOutcome.failed(faults);
        };
    }

    private static RouteFault fault(FieldFile file, FieldFault fault) {
        return new RouteFault(
                fault.line(),
                file.header(fault.field()),
                fault.value(),
                fault.code(),
                Translated.by(language -> fault.withoutParameters(Texts.in(language))),
                fault.suggestion());
    }
}
