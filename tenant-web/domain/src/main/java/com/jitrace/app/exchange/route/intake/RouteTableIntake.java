package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.goods.fileimport.MovementImportService;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Imports a table as the console does. The import knows a file that it has recorded, so a crash before the receipt does no harm. */
@ApplicationScoped
class RouteTableIntake {
    private final MovementImportService movementImportService;
    private final SiteService siteService;
    private final RouteReceiptService routeReceiptService;
    private final FileImportService fileImportService;

    @Inject
    RouteTableIntake(
            MovementImportService movementImportService,
            SiteService siteService,
            RouteReceiptService routeReceiptService,
            FileImportService fileImportService) {
        this.fileImportService = fileImportService;
        this.routeReceiptService = routeReceiptService;
        this.movementImportService = movementImportService;
        this.siteService = siteService;
    }

    RouteReceipt take(IntegrationRoute route, RouteDocument document, byte[] file) {
        List<String> ignored = Stream.of(route.setting("ignore").split("[,，、]", -1))
                .filter(header -> !header.isBlank())
                .toList();
        ImportResult read = movementImportService.read(
                MovementImporter.options(route.setting("act"), siteService.zone())
                        .with(MovementImporter.STEP, route.setting("step")),
                file,
                new NamedColumnChoices(List.of(), ignored, List.of(), List.of(), route.setting("charset")));
        String staged =
                read instanceof ImportResult.Preview preview ? preview.file().id() : "";
        return routeReceiptService.issue(
                route,
                new RouteDocument(document.id(), document.name(), document.arrival(), staged),
                outcome(route, read, List.of()));
    }

    RouteDocumentResult runAgain(IntegrationRoute route, String staged) {
        return outcome(route, fileImportService.look(staged, ImportFileCheck.Window.NONE), List.of());
    }

    private RouteDocumentResult outcome(IntegrationRoute route, ImportResult step, List<IntegrationRouteFault> faults) {
        return switch (step) {
            case ImportResult.Preview dryRun -> {
                List<IntegrationRouteFault> found = dryRun.check().faults().stream()
                        .map(fault -> fault(dryRun.check().file(), fault))
                        .toList();
                yield outcome(
                        route,
                        movementImportService.commit(
                                dryRun.file().id(), route.setting("on-fault").equals("rest")),
                        found);
            }
            case ImportResult.Receipt running
            when !running.isRecorded() ->
                RouteDocumentResult.failed(
                        IntegrationRouteFault.worded("movements.running", BilingualText.of("movements.running")));
            case ImportResult.Receipt receipt -> {
                Set<Integer> leftOut = Set.copyOf(receipt.leftOut());
                yield new RouteDocumentResult(
                        RouteDocumentResult.State.PENDING,
                        receipt.file().recorded(),
                        receipt.file().submissions(),
                        "",
                        IntegrationRouteFault.withFindings(
                                faults.stream()
                                        .filter(fault -> leftOut.contains(fault.line()))
                                        .toList(),
                                receipt.findings()));
            }
            case ImportResult.Unknown gone ->
                RouteDocumentResult.failed(IntegrationRouteFault.of("routes.file-forgotten"));
            case ImportResult.Refused(FieldFault not) ->
                faults.isEmpty()
                        ? RouteDocumentResult.failed(IntegrationRouteFault.worded(
                                not.code(),
                                BilingualText.by(language -> not.why().in(Texts.in(language)))))
                        : RouteDocumentResult.failed(faults);
        };
    }

    private static IntegrationRouteFault fault(MappedTable file, FieldFault fault) {
        return new IntegrationRouteFault(
                fault.line(),
                file.header(fault.field()),
                fault.value(),
                fault.code(),
                BilingualText.by(language -> fault.withoutParameters(Texts.in(language))),
                fault.suggestion());
    }
}
