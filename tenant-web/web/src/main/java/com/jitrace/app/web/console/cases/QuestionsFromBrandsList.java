package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.question.CaseQuestionAnswerService;
import com.jitrace.app.channel.question.PartnerCaseQuestion;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a partner the brands' questions about its goods, and takes its answers. */
@Named
@RequestScoped
public class QuestionsFromBrandsList {
    private final CaseQuestionAnswerService caseQuestionAnswerService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<PartnerCaseQuestion> questions;

    @Inject
    QuestionsFromBrandsList(
            CaseQuestionAnswerService caseQuestionAnswerService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.caseQuestionAnswerService = caseQuestionAnswerService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<PartnerCaseQuestion> all() {
        if (questions == null) {
            questions = caseQuestionAnswerService.all(0);
        }
        return questions;
    }

    public @Nullable String reply(String id) {
        CaseStepResult outcome = caseQuestionAnswerService.answer(id, pageAddress.text("words-" + id));
        return outcome == CaseStepResult.DONE
                ? consolePageContext.go("questions", "questions.answered")
                : consolePageContext.refuse(outcome.in(consolePageContext.text()));
    }
}
