package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Verdict.Answer;
import com.jitrace.app.consumer.verification.Verdict.Question;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The three checks below a verdict: the item's status, its place, and its appearance, which only the consumer can judge. */
public final class VerdictRows {
    public record Row(Answer answer, String words) {
        public String sign() {
            return switch (answer) {
                case FITS -> "✓";
                case DIFFERS -> "!";
                case NOT_CHECKED -> "?";
            };
        }
    }

    private final ItemPage page;
    private final VerdictWording wording;
    private final Verdict verdict;
    private final Texts text;
    private final boolean capUnchecked;

    VerdictRows(ItemPage page, VerdictWording wording, boolean capUnchecked) {
        this.page = page;
        this.wording = wording;
        this.verdict = wording.verdict();
        this.text = wording.text();
        this.capUnchecked = capUnchecked;
    }

    public Row status() {
        if (capUnchecked) {
            return new Row(Answer.NOT_CHECKED, wording.recorded());
        }
        return new Row(
                wording.warns() ? Answer.DIFFERS : gravest(question -> question != Question.PLACE), wording.status());
    }

    /** How often the code was checked before; "" if the facts of its sale say that. */
    public String checks() {
        return wording.earlierChecks().filter(any -> !wording.countsSinceSale()).orElse("");
    }

    public Row place() {
        if (!page.isPlaceAsked()) {
            return new Row(Answer.NOT_CHECKED, text.say("why.place.anywhere"));
        }
        return new Row(
                gravest(question -> question == Question.PLACE),
                wording.places().ofItemInBrief());
    }

    public Row appearance() {
        String outcome = page.comparing().outcome();
        if (!outcome.isEmpty()) {
            return new Row(
                    outcome.equals(ComparisonGuide.SAME) ? Answer.FITS : Answer.DIFFERS,
                    text.say("compare.end." + outcome));
        }
        String words = page.signs().isEmpty()
                ? text.say(page.isComparable() ? "page.row.photos" : "page.row.look")
                : text.say("page.row.signs", page.signs().size());
        return new Row(Answer.NOT_CHECKED, words);
    }

    private Answer gravest(Predicate<Question> asked) {
        List<Answer> answers = verdict.reasons().stream()
                .filter(reason -> asked.test(reason.question()))
                .map(wording::answer)
                .toList();
        return Stream.of(Answer.DIFFERS, Answer.NOT_CHECKED, Answer.FITS)
                .filter(answers::contains)
                .findFirst()
                .orElse(Answer.NOT_CHECKED);
    }
}
