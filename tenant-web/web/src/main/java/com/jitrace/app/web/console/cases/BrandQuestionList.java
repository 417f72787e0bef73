package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.question.BrandQuestion;
import com.jitrace.app.channel.question.QuestionAnswerService;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a partner the brands' questions about its goods, and takes its answers. */
@Named
@RequestScoped
public class BrandQuestionList {
    private final QuestionAnswerService questionAnswerService;
    private final PageAddress pageAddress;
    private final Shell shell;
    private @Nullable List<BrandQuestion> questions;

    @Inject
    BrandQuestionList(QuestionAnswerService questionAnswerService, PageAddress pageAddress, Shell shell) {
        this.questionAnswerService = questionAnswerService;
        this.pageAddress = pageAddress;
        this.shell = shell;
    }

    public List<BrandQuestion> all() {
        if (questions == null) {
            questions = questionAnswerService.all(0);
        }
        return questions;
    }

    public @Nullable String reply(String id) {
        CaseStepResult outcome = questionAnswerService.answer(id, pageAddress.text("words-" + id));
        return outcome == CaseStepResult.DONE
                ? shell.go("questions", "questions.answered")
                : shell.refuse(outcome.in(shell.text()));
    }
}
