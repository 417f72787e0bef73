package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseOutcome;
import com.jitrace.app.channel.question.AnsweringBrands;
import com.jitrace.app.channel.question.BrandQuestion;
import com.jitrace.app.web.console.layout.Here;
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
    private final AnsweringBrands answering;
    private final Here here;
    private final Shell shell;
    private @Nullable List<BrandQuestion> questions;

    @Inject
    BrandQuestionList(AnsweringBrands answering, Here here, Shell shell) {
        this.answering = answering;
        this.here = here;
        this.shell = shell;
    }

    public List<BrandQuestion> all() {
        if (questions == null) {
            questions = answering.all(0);
        }
        return questions;
    }

    public @Nullable String reply(String id) {
        CaseOutcome outcome = answering.answer(id, here.text("words-" + id));
        return outcome == CaseOutcome.DONE
                ? shell.go("questions", "questions.answered")
                : shell.refuse(outcome.in(shell.text()));
    }
}
