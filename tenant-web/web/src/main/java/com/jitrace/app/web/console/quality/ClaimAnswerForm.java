package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.quality.CorrectiveMeasures;
import com.jitrace.app.supply.quality.QualityClaimAnswer;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.text.LocalisableMessage;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The answer to a claim as typed, by the supplier or for it. */
public final class ClaimAnswerForm {
    private final CorrectiveMeasuresForm measures;
    private final NoticeFileForm document = new NoticeFileForm();
    private String words;

    /** Begins with the answer that the claim has, if any. */
    public ClaimAnswerForm(Optional<QualityClaimView> claim) {
        measures = new CorrectiveMeasuresForm(
                claim.map(one -> one.reply().measures()).orElse(CorrectiveMeasures.NONE));
        words = claim.map(one -> one.reply().words()).orElse("");
    }

    /** Stores the file and hands the answer to its use case; returns why it was refused. */
    public Optional<LocalisableMessage> send(
            boolean accepted,
            PartFileService partFileService,
            Function<QualityClaimAnswer, QualityClaimAnswer.Outcome> useCase)
            throws IOException {
        return document.store(partFileService)
                .or(() -> Optional.of(useCase.apply(
                                new QualityClaimAnswer(accepted, words, measures.typed(), document.stored())))
                        .filter(outcome -> outcome != QualityClaimAnswer.Outcome.ANSWERED)
                        .map(outcome -> LocalisableMessage.of("quality.answer." + outcome)));
    }

    public CorrectiveMeasuresForm getMeasures() {
        return measures;
    }

    public NoticeFileForm getDocument() {
        return document;
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = Objects.requireNonNullElse(words, "");
    }
}
