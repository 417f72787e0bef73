package com.jitrace.app.exchange.route.export;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.transport.IntegrationRouteFolderOpener;
import com.jitrace.app.exchange.route.transport.RouteFiles;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Delivers an outgoing route's next file. It is stored together with the new cursor before it is written, so after a crash the receiver gets the
 * same bytes under the same name.
 */
@ApplicationScoped
public class OutgoingFileSender {
    static final int UNCOLLECTED_MAX = 1_000;

    private static final String MANIFEST = ".manifest.json";

    /** @param files the number of the route's last file */
    public record ExportProgress(long files, String cursor) {}

    private final UnitOfWork unitOfWork;
    private final RouteTableExportQueries routeTableExportQueries;
    private final EpcisExportService epcisExportService;
    private final IntegrationRouteFolderOpener integrationRouteFolderOpener;
    private final RouteReceiptService routeReceiptService;
    private final IntegrationRouteRepository integrationRouteRepository;
    private final OutgoingRouteFileRepository outgoingRouteFileRepository;

    @Inject
    OutgoingFileSender(
            UnitOfWork unitOfWork,
            RouteTableExportQueries routeTableExportQueries,
            EpcisExportService epcisExportService,
            IntegrationRouteFolderOpener integrationRouteFolderOpener,
            RouteReceiptService routeReceiptService,
            IntegrationRouteRepository integrationRouteRepository,
            OutgoingRouteFileRepository outgoingRouteFileRepository) {
        this.unitOfWork = unitOfWork;
        this.routeTableExportQueries = routeTableExportQueries;
        this.epcisExportService = epcisExportService;
        this.integrationRouteFolderOpener = integrationRouteFolderOpener;
        this.routeReceiptService = routeReceiptService;
        this.integrationRouteRepository = integrationRouteRepository;
        this.outgoingRouteFileRepository = outgoingRouteFileRepository;
    }

    /** Returns whether more may be waiting. It opens the place in any case, so that a wrong address shows before there is something to send. */
    public boolean sendNext(IntegrationRoute route, IntegrationRouteKind kind) {
        Optional<OutgoingFile> left = unitOfWork.inTransaction(() -> outgoingRouteFileRepository.undelivered(route));
        ExportProgress progress = route.state().progress().isEmpty()
                ? new ExportProgress(0, "")
                : IntegrationRouteJson.read(route.state().progress(), ExportProgress.class);
        Optional<OutgoingFile.Next> next = left.isPresent() ? Optional.empty() : next(route, kind, progress.cursor());
        Optional<OutgoingFile> file =
                next.map(one -> keep(route, one, progress.files())).or(() -> left);
        integrationRouteFolderOpener.open(route, files -> write(files, file));
        file.ifPresent(sent -> noteSent(route, sent));
        return next.map(OutgoingFile.Next::more).orElse(left.isPresent());
    }

    private static boolean write(RouteFiles files, Optional<OutgoingFile> file) throws IOException {
        if (files.list(RouteFiles.Tray.OUT).stream()
                        .filter(one -> !one.name().endsWith(MANIFEST))
                        .count()
                >= UNCOLLECTED_MAX) {
            throw new IntegrationRouteException("routes.uncollected", UNCOLLECTED_MAX);
        }
        if (file.isPresent()) {
            files.write(
                    RouteFiles.Tray.OUT,
                    file.get().name() + MANIFEST,
                    file.get().manifest());
            files.write(RouteFiles.Tray.OUT, file.get().name(), file.get().content());
        }
        return true;
    }

    private OutgoingFile keep(IntegrationRoute route, OutgoingFile.Next next, long last) {
        return unitOfWork.inTransaction(() -> {
            long number = integrationRouteRepository.fileNumberAfter(route.id(), last);
            // the route's id keeps apart the files of two routes to one folder
            String name =
                    next.file().name().replace(".", String.format(Locale.ROOT, "-%.8s-%08d.", route.id(), number));
            OutgoingFile file =
                    new OutgoingFile(name, next.file().count(), next.file().content());
            integrationRouteRepository.keepProgress(
                    route, IntegrationRouteJson.write(new ExportProgress(number, next.cursor())));
            outgoingRouteFileRepository.keep(file, route);
            return file;
        });
    }

    private Optional<OutgoingFile.Next> next(IntegrationRoute route, IntegrationRouteKind kind, String cursor) {
        String format = route.setting("format");
        if (kind.work() == IntegrationRouteKind.Work.TABLES_OUT) {
            return route.setting("table").equals("stock")
                    ? routeTableExportQueries.stock(cursor, format)
                    : routeTableExportQueries.movements(cursor, format);
        }
        return epcisExportService.after(route.key(), cursor, format);
    }

    private void noteSent(IntegrationRoute route, OutgoingFile file) {
        String id = route.receiptId(file.name());
        unitOfWork.inTransaction(() -> {
            integrationRouteRepository.lock(route.id());
            outgoingRouteFileRepository.forget(file, route);
            return routeReceiptService.replace(
                    route,
                    new RouteDocument(id, file.name(), id, ""),
                    RouteDocumentResult.of(RouteDocumentResult.State.SENT, file.count(), List.of()));
        });
    }
}
