package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.MonthlyReportService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The report of the month {@code ?of=}. */
@Named
@RequestScoped
public class MonthlyReportPage {
    private @Nullable MonthlyReport report;
    private final MonthlyReportService monthlyReportService;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;

    @Inject
    MonthlyReportPage(
            MonthlyReportService monthlyReportService, ConsolePageContext consolePageContext, PageAddress pageAddress) {
        this.pageAddress = pageAddress;
        this.monthlyReportService = monthlyReportService;
        this.consolePageContext = consolePageContext;
    }

    public MonthlyReport report() {
        if (report == null) {
            report = monthlyReportService.read(pageAddress.text("of"), consolePageContext.text());
        }
        return report;
    }

    public List<YearMonth> months() {
        return monthlyReportService.choices();
    }
}
