package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.quality.QualityClaimAnswerService;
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
public class QualityClaimPage {
    private String words = "";
    private @Nullable List<QualityClaimView> all;
    private @Nullable List<QualityClaimView> named;

    private final QualityClaimAnswerService qualityClaimAnswerService;
    private final ConsolePageContext consolePageContext;

    @Inject
    QualityClaimPage(QualityClaimAnswerService qualityClaimAnswerService, ConsolePageContext consolePageContext) {
        this.qualityClaimAnswerService = qualityClaimAnswerService;
        this.consolePageContext = consolePageContext;
    }

    public List<QualityClaimView> all() {
        if (all == null) {
            all = qualityClaimAnswerService.all();
        }
        return all;
    }

    /** The claim in the address, or none. */
    public List<QualityClaimView> named() {
        if (named == null) {
            named = qualityClaimAnswerService.read(consolePageContext.parameter("id")).stream()
                    .toList();
        }
        return named;
    }

    public boolean isAnswerable() {
        return named().stream().anyMatch(QualityClaimView::awaitsAnswer);
    }

    public @Nullable String answer(boolean accepted) {
        QualityClaimAnswerService.Outcome outcome =
                qualityClaimAnswerService.answer(consolePageContext.parameter("id"), accepted, words);
        return outcome == QualityClaimAnswerService.Outcome.ANSWERED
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
