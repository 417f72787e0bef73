package com.jitrace.app.supply.quality;

import java.util.Optional;

/**
 * A supplier's answer to a claim, whichever way it comes.
 *
 * @param words the answer in short, or why it declines
 * @param file such as its own 8D report
 */
public record QualityClaimAnswer(
        boolean accepted, String words, CorrectiveMeasures measures, Optional<QualityNoticeFile.Upload> file) {
    public static final int WORDS_CHARACTERS_MAX = 1_000;

    /** The text for each is {@code quality.answer.<name>}. */
    public enum Outcome {
        ANSWERED,
        WORDS,
        MEASURES,
        NAME,
        FILE,
        NOT_OPEN
    }

    public QualityClaimAnswer {
        words = CorrectiveMeasures.tidy(words);
    }

    public QualityClaimAnswer withFile(QualityNoticeFile.Upload upload) {
        return new QualityClaimAnswer(accepted, words, measures, Optional.of(upload));
    }

    /** What is wrong with its texts. */
    public Optional<Outcome> fault() {
        if (words.isEmpty() || words.length() > WORDS_CHARACTERS_MAX) {
            return Optional.of(Outcome.WORDS);
        }
        return measures.isTooLong() ? Optional.of(Outcome.MEASURES) : Optional.empty();
    }
}
