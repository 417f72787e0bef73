package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.reportpdf.ProblemReportPdfService;
import com.jitrace.app.consumer.reportpdf.ReportPdfRequest;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.template.StaticFiles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Serves a report PDF to clients that have the secret of its link. */
@ApplicationScoped
class ReportPdfServer {
    private static final String VERIFIER = "verifier.js";
    private static final int TOO_MANY = 429;
    private static final int COME_BACK_SECONDS = 5;

    private final ProblemReportPdfService problemReportPdfService;
    private final AnonymousRateLimits rateLimits;
    private final StaticFiles files;
    private final BaseUrl baseUrl;

    @Inject
    ReportPdfServer(
            ProblemReportPdfService problemReportPdfService,
            AnonymousRateLimits rateLimits,
            StaticFiles files,
            BaseUrl baseUrl) {
        this.problemReportPdfService = problemReportPdfService;
        this.rateLimits = rateLimits;
        this.files = files;
        this.baseUrl = baseUrl;
    }

    /** The result of a request for a report PDF. */
    enum Answered {
        HANDED_OUT,
        NOT_THERE,
        LATER
    }

    /** Sends the PDF; when the client must wait, sends only the status and the time. */
    Answered answer(HttpServletRequest request, HttpServletResponse response, ProblemReportUrl address)
            throws IOException {
        long wait = rateLimits.drawPaper(ClientAddress.of(request));
        if (wait > 0) {
            return later(response, TOO_MANY, wait);
        }
        Language chosen = ItemServlet.chosen(request);
        Language language = PdfMetadata.canPrint(chosen.script()) ? chosen : Language.ENGLISH;
        ReportPdfRequest.Places places = new ReportPdfRequest.Places(
                baseUrl.value() + address.statusLink(),
                baseUrl.value() + "/static/" + VERIFIER,
                files.hash(request.getServletContext(), VERIFIER).hex());
        ProblemReportPdfService.Outcome outcome = problemReportPdfService.make(
                new ReportPdfRequest(address.subject(""), address.token(), language, places));
        if (outcome instanceof ProblemReportPdfService.Made made) {
            hand(response, made, language);
            return Answered.HANDED_OUT;
        } else if (outcome instanceof ProblemReportPdfService.Busy) {
            return later(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, COME_BACK_SECONDS);
        }
        return Answered.NOT_THERE;
    }

    private static Answered later(HttpServletResponse response, int status, long seconds) {
        response.setHeader("Retry-After", String.valueOf(seconds));
        response.setStatus(status);
        return Answered.LATER;
    }

    private static void hand(HttpServletResponse response, ProblemReportPdfService.Made made, Language language)
            throws IOException {
        byte[] pdf = made.pdf();
        response.setContentType("application/pdf");
        response.setHeader("Content-Disposition", "attachment; filename=\"" + made.name() + "\"");
        response.setHeader("Content-Language", language.tag());
        response.setHeader("Vary", "Accept-Language");
        response.setContentLength(pdf.length);
        response.getOutputStream().write(pdf);
    }
}
