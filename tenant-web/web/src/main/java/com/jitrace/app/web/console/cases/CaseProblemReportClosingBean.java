package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.casework.CaseViewService;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Closes the reports of a case with one answer; those that came after the page was shown stay open. */
@Named
@RequestScoped
public class CaseProblemReportClosingBean {
    private final CaseViewService caseViewService;
    private final ProblemReportHandlingService problemReportHandlingService;
    private final AlertCasePage alertCasePage;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String answer = "";

    @Inject
    CaseProblemReportClosingBean(
            CaseViewService caseViewService,
            ProblemReportHandlingService problemReportHandlingService,
            AlertCasePage alertCasePage,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.caseViewService = caseViewService;
        this.problemReportHandlingService = problemReportHandlingService;
        this.alertCasePage = alertCasePage;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** The cases of a report, for its page. */
    public List<Long> casesOf(String report) {
        return caseViewService.list(report);
    }

    public @Nullable String close() {
        OptionalInt closed = problemReportHandlingService.close(
                caseViewService.unclosedReports(alertCasePage.id(), pageAddress.number("until", 0)), answer);
        return closed.isPresent()
                ? alertCasePage.after(CaseStepResult.DONE, "reports.closed-many", closed.getAsInt())
                : consolePageContext.refuse(consolePageContext.say(
                        "reports.answer-needed", ProblemReportHandlingService.ANSWER_CHARACTERS_MAX));
    }

    public String getAnswer() {
        return answer;
    }

    public void setAnswer(@Nullable String answer) {
        this.answer = Objects.requireNonNullElse(answer, "");
    }
}
