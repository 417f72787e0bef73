package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseOutcome;
import com.jitrace.app.channel.casework.ReadingCases;
import com.jitrace.app.consumer.report.HandlingReports;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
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
public class CaseReportsForm {
    private final ReadingCases cases;
    private final HandlingReports handling;
    private final CasePage page;
    private final Here here;
    private final Shell shell;
    private String answer = "";

    @Inject
    CaseReportsForm(ReadingCases cases, HandlingReports handling, CasePage page, Here here, Shell shell) {
        this.cases = cases;
        this.handling = handling;
        this.page = page;
        this.here = here;
        this.shell = shell;
    }

    /** The cases of a report, for its page. */
    public List<Long> casesOf(String report) {
        return cases.list(report);
    }

    public @Nullable String close() {
        OptionalInt closed = handling.close(cases.unclosedReports(page.id(), here.number("until", 0)), answer);
        return closed.isPresent()
                ? page.after(CaseOutcome.DONE, "reports.closed-many", closed.getAsInt())
                : shell.refuse(shell.say("reports.answer-needed", HandlingReports.ANSWER_CHARACTERS_MAX));
    }

    public String getAnswer() {
        return answer;
    }

    public void setAnswer(@Nullable String answer) {
        this.answer = Objects.requireNonNullElse(answer, "");
    }
}
