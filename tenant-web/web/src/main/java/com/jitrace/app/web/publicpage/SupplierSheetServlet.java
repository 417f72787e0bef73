package com.jitrace.app.web.publicpage;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.supply.purchasing.SupplierSheetUploadService;
import com.jitrace.app.supply.purchasing.SupplierUploadLinkService;
import com.jitrace.app.supply.registration.PartSheetColumns;
import com.jitrace.app.sync.chainstatus.ChainUnavailableException;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.MultipartConfig;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes a supplier's sheet and certificates for one order, by its secret link and without an account. */
@WebServlet(SupplierUploadLinkService.PATH + "*")
@MultipartConfig(maxRequestSize = 51L << 20, fileSizeThreshold = 1 << 20)
public class SupplierSheetServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int UNPROCESSABLE = 422;
    private static final int FAULTS_SHOWN_MAX = 50;

    private final transient SupplierUploadLinkService supplierUploadLinkService;
    private final transient SupplierSheetUploadService supplierSheetUploadService;
    private final transient Templates templates;

    @Inject
    public SupplierSheetServlet(
            SupplierUploadLinkService supplierUploadLinkService,
            SupplierSheetUploadService supplierSheetUploadService,
            Templates templates) {
        this.supplierUploadLinkService = supplierUploadLinkService;
        this.supplierSheetUploadService = supplierSheetUploadService;
        this.templates = templates;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Texts texts = ItemServlet.consoleTexts(request);
        Optional<SupplierUploadLinkService.OpenLink> link = open(request);
        if (link.isPresent() && request.getParameter("template") != null) {
            response.setContentType("text/csv; charset=utf-8");
            response.setHeader("Content-Disposition", "attachment; filename=\"parts.csv\"");
            response.getOutputStream()
                    .write(PartSheetColumns.template(link.get().target().specification(), false, texts));
        } else {
            show(request, response, texts, link, List.of(), List.of());
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        String waitingSheet = isUpload(request) ? null : request.getParameter("waiting");
        Optional<SupplierUploadLinkService.OpenLink> link =
                isUpload(request) || waitingSheet != null ? open(request) : Optional.empty();
        if (link.isEmpty()) {
            doGet(request, response);
            return;
        }
        Texts texts = ItemServlet.consoleTexts(request);
        SupplierSheetUploadService.Answer answer;
        try {
            answer = waitingSheet == null
                    ? upload(request, link.get())
                    : supplierSheetUploadService.resume(link.get(), waitingSheet);
        } catch (NoFreeSlotException | ChainUnavailableException later) {
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            response.setIntHeader("Retry-After", NoFreeSlotException.RETRY_AFTER_SECONDS);
            show(request, response, texts, link, List.of(), List.of(texts.say("server.busy")));
            return;
        }
        switch (answer) {
            case SupplierSheetUploadService.Waiting waiting -> {
                response.setStatus(HttpServletResponse.SC_ACCEPTED);
                show(request, response, texts, link, List.of(), List.of(), List.of(waiting));
            }
            case SupplierSheetUploadService.Upload upload -> showOutcome(request, response, link, upload);
        }
    }

    private void showOutcome(
            HttpServletRequest request,
            HttpServletResponse response,
            Optional<SupplierUploadLinkService.OpenLink> link,
            SupplierSheetUploadService.Upload upload)
            throws IOException {
        Texts texts = ItemServlet.consoleTexts(request);
        switch (upload.outcome()) {
            case SaveResult.Stored stored ->
                show(
                        request,
                        response,
                        texts,
                        link,
                        Stream.concat(
                                        Stream.of(texts.say(
                                                "sheet.link-done",
                                                stored.added(),
                                                stored.changed(),
                                                link.orElseThrow().customer())),
                                        upload.notes().stream().map(note -> note.in(texts)))
                                .toList(),
                        List.of());
            case SaveResult.NotStored not -> {
                response.setStatus(UNPROCESSABLE);
                show(
                        request,
                        response,
                        texts,
                        link,
                        List.of(),
                        not.faults().stream()
                                .limit(FAULTS_SHOWN_MAX)
                                .map(fault -> fault.in(texts))
                                .toList());
            }
        }
    }

    private SupplierSheetUploadService.Answer upload(
            HttpServletRequest request, SupplierUploadLinkService.OpenLink link) throws IOException, ServletException {
        Optional<Part> sheet = part(request, "sheet");
        if (sheet.isEmpty()) {
            return new SupplierSheetUploadService.Upload(SaveResult.NotStored.of("", "products.no-file"), List.of());
        }
        Optional<Part> archive = part(request, "archive");
        try (InputStream rows = sheet.get().getInputStream();
                InputStream files =
                        archive.isPresent() ? archive.get().getInputStream() : InputStream.nullInputStream()) {
            return supplierSheetUploadService.upload(
                    link, rows.readNBytes(ImportTableLimits.BYTES_MAX + 1), archive.map(any -> files));
        }
    }

    private static Optional<Part> part(HttpServletRequest request, String name) throws IOException, ServletException {
        return Optional.ofNullable(request.getPart(name)).filter(part -> part.getSize() > 0);
    }

    private static boolean isUpload(HttpServletRequest request) {
        return String.valueOf(request.getContentType()).startsWith("multipart/");
    }

    private Optional<SupplierUploadLinkService.OpenLink> open(HttpServletRequest request) {
        return supplierUploadLinkService.open(SecretLinkFilter.secretOf(request));
    }

    private void show(
            HttpServletRequest request,
            HttpServletResponse response,
            Texts texts,
            Optional<SupplierUploadLinkService.OpenLink> link,
            List<String> done,
            List<String> faults)
            throws IOException {
        show(request, response, texts, link, done, faults, List.of());
    }

    private void show(
            HttpServletRequest request,
            HttpServletResponse response,
            Texts texts,
            Optional<SupplierUploadLinkService.OpenLink> link,
            List<String> done,
            List<String> faults,
            List<SupplierSheetUploadService.Waiting> waiting)
            throws IOException {
        if (link.isEmpty()) {
            response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        }
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Vary", "Accept-Language");
        templates.answer(
                "sheet.jte",
                Map.of(
                        "text",
                        texts,
                        "links",
                        link.stream().toList(),
                        "secret",
                        SecretLinkFilter.secretOf(request),
                        "done",
                        done,
                        "faults",
                        faults,
                        "waiting",
                        waiting),
                request,
                response);
    }
}
