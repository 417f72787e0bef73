package com.jitrace.app.web.console.consumer;

import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ReportPhoto;
import com.jitrace.app.goods.media.PictureService;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/** Serves a photo of a report to users of the organisation that received it. */
@WebServlet("/console/report-photo")
public class ReportPhotoServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient ProblemReportHandlingService problemReportHandlingService;

    @Inject
    public ReportPhotoServlet(ProblemReportHandlingService problemReportHandlingService) {
        this.problemReportHandlingService = problemReportHandlingService;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = Optional.ofNullable(request.getParameter("id")).orElse("");
        String hash = Optional.ofNullable(request.getParameter("hash")).orElse("");
        Optional<ReportPhoto> photo = problemReportHandlingService.one(id, hash);
        if (photo.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        byte[] content = photo.get().content();
        response.setContentType(PictureService.MEDIA_TYPE);
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }
}
