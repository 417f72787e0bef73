package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.ReadingMonthlyReports;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The report of the month {@code ?of=}. */
@Named
@RequestScoped
public class MonthlyPage {
    private @Nullable MonthlyReport report;
    private final ReadingMonthlyReports reading;
    private final Shell shell;
    private final Here here;

    @Inject
    MonthlyPage(ReadingMonthlyReports reading, Shell shell, Here here) {
        this.here = here;
        this.reading = reading;
        this.shell = shell;
    }

    public MonthlyReport report() {
        if (report == null) {
            report = reading.read(here.text("of"), shell.text());
        }
        return report;
    }

    public List<YearMonth> months() {
        return reading.choices();
    }
}
