package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.monthly.MonthlyPdf;
import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.MonthlyReportService;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;

/** Serves a monthly report as a PDF. */
@WebServlet("/console/monthly-pdf")
public class MonthlyPdfServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient MonthlyReportService monthlyReportService;
    private final transient Clock clock;

    @Inject
    public MonthlyPdfServlet(MonthlyReportService monthlyReportService, Clock clock) {
        this.monthlyReportService = monthlyReportService;
        this.clock = clock;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Texts text = Texts.in(Language.choose(Optional.ofNullable(request.getParameter("lang")), Optional.empty()));
        MonthlyReport report =
                monthlyReportService.read(Objects.requireNonNullElse(request.getParameter("of"), ""), text);
        byte[] file = new MonthlyPdf(report, text).draw(clock);
        response.setContentType("application/pdf");
        response.setHeader("Content-Disposition", "attachment; filename=\"" + report.fileName() + "\"");
        response.setContentLength(file.length);
        response.getOutputStream().write(file);
    }
}
