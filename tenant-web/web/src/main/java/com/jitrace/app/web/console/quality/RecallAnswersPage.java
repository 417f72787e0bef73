package com.jitrace.app.web.console.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.recall.RecallAnswerService;
import com.jitrace.app.supply.recall.RecallProgress;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lets a distributor or supplier tell brands what it did with recalled goods. */
@Named
@RequestScoped
public class RecallAnswersPage {
    private static final Pattern ANSWER = Pattern.compile("([0-9a-f]{32}) ([0-9]{1,18}) (HELD|BACK)");

    private final RecallAnswerService recallAnswerService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<RecallAnswerService.HolderQuestion> questions;

    @Inject
    RecallAnswersPage(RecallAnswerService recallAnswerService, ConsolePageContext consolePageContext) {
        this.recallAnswerService = recallAnswerService;
        this.consolePageContext = consolePageContext;
    }

    public List<RecallAnswerService.HolderQuestion> all() {
        if (questions == null) {
            questions = recallAnswerService.questions();
        }
        return questions;
    }

    /** The brand's words in this page's language. */
    public String words(RecallAnswerService.HolderQuestion question) {
        return question.notice()
                .map(notice -> notice.in(consolePageContext.text()))
                .map(notice -> notice.reason() + " · " + notice.remedy())
                .orElse("");
    }

    /** HELD or BACK; NONE also if more items have come since the answer. */
    public String answered(RecallAnswerService.HolderQuestion question) {
        return question.reply()
                .filter(reply -> reply.unanswered(question.items()) == 0)
                .map(reply -> reply.answer().name())
                .orElse("NONE");
    }

    /** @param row the party, the recall and the answer */
    public @Nullable String answer(String row) {
        Matcher said = ANSWER.matcher(row);
        return said.matches()
                        && recallAnswerService.answer(
                                new PartyId(said.group(1)),
                                Long.parseLong(said.group(2)),
                                RecallProgress.Answer.valueOf(said.group(3)))
                ? consolePageContext.go("questions", "questions.answered")
                : consolePageContext.refuse(consolePageContext.say("questions.gone"));
    }
}
