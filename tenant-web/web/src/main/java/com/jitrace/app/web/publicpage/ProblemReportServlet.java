package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportAnswerMailTask;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedPlace;
import com.jitrace.app.consumer.reportpdf.VerdictSnapshotService;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes a consumer's report in three steps, without a script or an account: the kind of problem; photos and place; contact data. The second
 * step stores the report and answers with its status page, which has a secret link. The third step is on that page and optional.
 */
@WebServlet("/report/*")
// the security filter limits the size of the request
@MultipartConfig(fileSizeThreshold = 1 << 20)
public class ProblemReportServlet extends HttpServlet {
    static final int PHOTO_BYTES_MAX = 8 << 20;
    private static final long serialVersionUID = 1L;
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY = 429;

    private final transient ProblemReportService problemReportService;
    private final transient VerdictSnapshotService verdictSnapshotService;
    private final transient AnonymousRateLimits rateLimits;
    private final transient ReportPdfServer papers;
    private final transient ProblemReportCookie cookie;
    private final transient ProblemReportAnswerMailTask answerMailTask;

    @Inject
    public ProblemReportServlet(
            ProblemReportService problemReportService,
            VerdictSnapshotService verdictSnapshotService,
            AnonymousRateLimits rateLimits,
            ReportPdfServer papers,
            ProblemReportCookie cookie,
            ProblemReportAnswerMailTask answerMailTask) {
        this.cookie = cookie;
        this.answerMailTask = answerMailTask;
        this.problemReportService = problemReportService;
        this.verdictSnapshotService = verdictSnapshotService;
        this.rateLimits = rateLimits;
        this.papers = papers;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<ProblemReportUrl> address = addressOf(request);
        if (address.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (address.get().token().isEmpty()) {
            ProblemReportFormPage page = new ProblemReportFormPage(address.get(), ItemServlet.chosen(request));
            ProblemReportKind.named(text(request, "kind")).ifPresent(page::about);
            page.propose(ItemPageParameters.locationIn(request::getParameter));
            ProblemReportCookie.find(request, address.get().code()).ifPresent(page::follow);
            show(request, response, page);
        } else {
            showStored(request, response, address.get());
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<ProblemReportUrl> address = addressOf(request);
        if (address.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (address.get().token().isEmpty()) {
            take(request, response, address.get());
        } else if (request.getParameter("contact") != null) {
            reach(request, response, address.get());
        } else {
            if (!text(request, "erase").isEmpty()) {
                problemReportService.erase(
                        address.get().subject(""), address.get().token());
                cookie.forget(address.get(), request, response);
            }
            showStored(request, response, address.get());
        }
    }

    private static Optional<ProblemReportUrl> addressOf(HttpServletRequest request) {
        return ProblemReportUrl.of(request.getRequestURI(), SecretLinkFilter.secretOf(request));
    }

    private void showStored(HttpServletRequest request, HttpServletResponse response, ProblemReportUrl address)
            throws ServletException, IOException {
        ReportPdfServer.Answered answered =
                address.paper() ? papers.answer(request, response, address) : ReportPdfServer.Answered.NOT_THERE;
        if (answered != ReportPdfServer.Answered.HANDED_OUT) {
            showStatus(
                    request,
                    response,
                    address,
                    answered == ReportPdfServer.Answered.LATER ? List.of("paper.later") : List.of());
        }
    }

    /** Answers without a redirect, after which a consumer without scripts would have to paste the link. */
    private void showStatus(
            HttpServletRequest request, HttpServletResponse response, ProblemReportUrl address, List<String> faults)
            throws ServletException, IOException {
        Optional<ProblemReport> report = problemReportService.find(address.subject(""), address.token());
        if (report.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        ProblemReportFormPage page = new ProblemReportFormPage(address, ItemServlet.chosen(request));
        page.show(report.get(), answerMailTask.canReach(report.get()));
        page.refuse(faults);
        show(request, response, page);
    }

    private void take(HttpServletRequest request, HttpServletResponse response, ProblemReportUrl address)
            throws ServletException, IOException {
        ProblemReportFormPage page = new ProblemReportFormPage(address, ItemServlet.chosen(request));
        Optional<ProblemReportKind> kind = ProblemReportKind.named(text(request, "kind"));
        if (kind.isEmpty()) {
            page.refuse(List.of("report.choose-kind"));
            response.setStatus(UNPROCESSABLE);
            show(request, response, page);
            return;
        }
        page.about(kind.get());
        page.type(text(request, "details"), text(request, "shop"), text(request, "region"), text(request, "city"));
        List<byte[]> photos = photos(request);
        page.askAgainForPhotos(!photos.isEmpty());
        Optional<ReportedPlace> place = ReportedPlace.read(text(request, "region"), text(request, "city"));
        if (place.isEmpty()) {
            page.refuse(List.of("report.region-unknown"));
            response.setStatus(UNPROCESSABLE);
            show(request, response, page);
            return;
        }
        long wait = rateLimits.report(ClientAddress.of(request));
        if (wait > 0) {
            page.refuse(List.of("report.wait"));
            response.setStatus(TOO_MANY);
            show(request, response, page);
            return;
        }
        ProblemReportDescription words = new ProblemReportDescription(
                kind.get(),
                text(request, "details"),
                text(request, "shop"),
                place.get().region(),
                place.get().city());
        Language language = ItemServlet.chosen(request);
        VerdictSnapshotService.Fixed fixed = verdictSnapshotService.fix(
                address.code().gtin(),
                address.code().serial(),
                place.get().location(),
                language,
                ItemServlet.visit(request));
        ProblemReportService.Outcome outcome;
        try {
            outcome = problemReportService.report(address.subject(fixed.seen()), words, photos, fixed.answered());
        } catch (NoFreeSlotException busy) {
            page.refuse(List.of("server.busy"));
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            response.setHeader("Retry-After", String.valueOf(NoFreeSlotException.RETRY_AFTER_SECONDS));
            show(request, response, page);
            return;
        }
        if (outcome instanceof ProblemReportService.Reported kept) {
            ProblemReportUrl stored = new ProblemReportUrl(address.code(), kept.token(), false);
            cookie.remember(stored, request, response);
            showStatus(request, response, stored, List.of());
        } else {
            page.refuse(((ProblemReportService.NotReported) outcome).codes());
            response.setStatus(UNPROCESSABLE);
            show(request, response, page);
        }
    }

    private void reach(HttpServletRequest request, HttpServletResponse response, ProblemReportUrl address)
            throws ServletException, IOException {
        boolean stored = problemReportService.reach(
                address.subject(""), address.token(), text(request, "contact"), ItemServlet.chosen(request));
        if (!stored) {
            response.setStatus(UNPROCESSABLE);
        }
        showStatus(request, response, address, stored ? List.of() : List.of("report.contact-bad"));
    }

    /** The photos, with one too many if there are more than a report can have. */
    private static List<byte[]> photos(HttpServletRequest request) throws ServletException, IOException {
        List<byte[]> photos = new ArrayList<>();
        if (!String.valueOf(request.getContentType()).startsWith("multipart/")) {
            return photos;
        }
        for (Part part : request.getParts()) {
            if (photos.size() <= ProblemReportService.PHOTOS_MAX
                    && part.getName().startsWith("photo")
                    && part.getSize() > 0) {
                try (InputStream in = part.getInputStream()) {
                    photos.add(in.readNBytes(PHOTO_BYTES_MAX + 1));
                }
            }
        }
        return photos;
    }

    private static String text(HttpServletRequest request, String name) {
        String value = request.getParameter(name);
        return value == null ? "" : value.strip();
    }

    private static void show(HttpServletRequest request, HttpServletResponse response, ProblemReportFormPage page)
            throws ServletException, IOException {
        request.setAttribute("page", page);
        request.setAttribute("tap", ItemPageParameters.tapIn(request::getParameter));
        request.setAttribute("nonce", request.getAttribute(SecurityFilter.NONCE));
        response.setHeader("Content-Language", page.language());
        response.setHeader("Vary", "Accept-Language");
        request.getRequestDispatcher("/WEB-INF/consumer/report.xhtml").forward(request, response);
    }
}
