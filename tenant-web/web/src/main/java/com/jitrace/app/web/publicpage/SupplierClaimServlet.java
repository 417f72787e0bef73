package com.jitrace.app.web.publicpage;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.quality.CorrectiveMeasures;
import com.jitrace.app.supply.quality.QualityClaimAnswer;
import com.jitrace.app.supply.quality.QualityClaimLinkService;
import com.jitrace.app.text.LocalisableMessage;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Shows a claim to its supplier and takes the answer, by its secret link and without an account. */
@WebServlet(QualityClaimLinkService.PATH + "*")
@MultipartConfig(maxRequestSize = 51L << 20, fileSizeThreshold = 1 << 20)
public class SupplierClaimServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int UNPROCESSABLE = 422;

    private final transient QualityClaimLinkService qualityClaimLinkService;
    private final transient Templates templates;

    @Inject
    public SupplierClaimServlet(QualityClaimLinkService qualityClaimLinkService, Templates templates) {
        this.qualityClaimLinkService = qualityClaimLinkService;
        this.templates = templates;
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        Optional<QualityClaimLinkService.OpenLink> link =
                qualityClaimLinkService.open(SecretLinkFilter.secretOf(request));
        if (link.isEmpty()) {
            response.setStatus(HttpServletResponse.SC_NOT_FOUND);
            show(request, response, link, "");
        } else if (!field(request, "file").isEmpty()) {
            download(qualityClaimLinkService.findFile(link.get(), field(request, "file")), request, response);
        } else if (Set.of("accept", "decline").contains(field(request, "decision"))) {
            answer(request, response, link.get());
        } else {
            show(request, response, link, "");
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendError(HttpServletResponse.SC_NOT_FOUND);
    }

    private void answer(HttpServletRequest request, HttpServletResponse response, QualityClaimLinkService.OpenLink link)
            throws IOException, ServletException {
        Optional<Part> part = String.valueOf(request.getContentType()).startsWith("multipart/")
                ? Optional.ofNullable(request.getPart("document")).filter(sent -> sent.getSize() > 0)
                : Optional.empty();
        Optional<LocalisableMessage> refusal;
        try (InputStream content = part.isPresent() ? part.get().getInputStream() : InputStream.nullInputStream()) {
            refusal = qualityClaimLinkService.answer(
                    link,
                    field(request, "name"),
                    typed(request),
                    part.map(sent -> new QualityClaimLinkService.SentFile(
                            Objects.requireNonNullElse(sent.getSubmittedFileName(), ""), content)));
        } catch (NoFreeSlotException later) {
            refusal = Optional.of(LocalisableMessage.of("server.busy"));
        }
        if (refusal.isPresent()) {
            response.setStatus(UNPROCESSABLE);
            show(request, response, Optional.of(link), refusal.get().in(ItemServlet.consoleTexts(request)));
        } else {
            show(
                    request,
                    response,
                    Optional.empty(),
                    ItemServlet.consoleTexts(request).say("quality.link.done", link.customer()));
        }
    }

    private static QualityClaimAnswer typed(HttpServletRequest request) {
        return new QualityClaimAnswer(
                field(request, "decision").equals("accept"),
                field(request, "words"),
                new CorrectiveMeasures(
                        field(request, "containment"),
                        field(request, "rootCause"),
                        field(request, "correctiveAction"),
                        field(request, "verification"),
                        field(request, "prevention")),
                Optional.empty());
    }

    private static String field(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    private static void download(
            Optional<PartFileService.Shown> file, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (file.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else {
            new FileRangeResponder(file.get().file(), file.get().content(), "no-store").give(request, response);
        }
    }

    /** @param message a refusal above the form, or the thanks in place of it */
    private void show(
            HttpServletRequest request,
            HttpServletResponse response,
            Optional<QualityClaimLinkService.OpenLink> link,
            String message)
            throws IOException {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Vary", "Accept-Language");
        templates.answer(
                "claim.jte",
                Map.of(
                        "text",
                        ItemServlet.consoleTexts(request),
                        "links",
                        link.stream().toList(),
                        "secret",
                        SecretLinkFilter.secretOf(request),
                        "name",
                        field(request, "name"),
                        "typed",
                        typed(request),
                        "message",
                        message),
                request,
                response);
    }
}
