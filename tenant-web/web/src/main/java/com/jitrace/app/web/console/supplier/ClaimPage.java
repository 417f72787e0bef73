package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.quality.ClaimAnswerService;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a supplier the quality notices of its manufacturers, and takes its answer. */
@Named
@RequestScoped
public class ClaimPage {
    private String words = "";
    private @Nullable List<QualityClaimView> all;
    private @Nullable List<QualityClaimView> named;

    private final ClaimAnswerService claimAnswerService;
    private final ConsolePageContext consolePageContext;

    @Inject
    ClaimPage(ClaimAnswerService claimAnswerService, ConsolePageContext consolePageContext) {
        this.claimAnswerService = claimAnswerService;
        this.consolePageContext = consolePageContext;
    }

    public List<QualityClaimView> all() {
        if (all == null) {
            all = claimAnswerService.all();
        }
        return all;
    }

    /** The claim in the address, or none. */
    public List<QualityClaimView> named() {
        if (named == null) {
            named = claimAnswerService.read(consolePageContext.parameter("id")).stream()
                    .toList();
        }
        return named;
    }

    public boolean isAnswerable() {
        return named().stream().anyMatch(QualityClaimView::awaitsAnswer);
    }

    public @Nullable String answer(boolean accepted) {
        ClaimAnswerService.Outcome outcome =
                claimAnswerService.answer(consolePageContext.parameter("id"), accepted, words);
        return outcome == ClaimAnswerService.Outcome.ANSWERED
                ? consolePageContext.go("claim?id=" + named().getFirst().id(), "quality.answer.ANSWERED")
                : consolePageContext.refuse(consolePageContext.say("quality.answer." + outcome));
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
