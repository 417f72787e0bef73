package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The reasons for a verdict, grouped by the question that they answer. */
public final class VerdictReasonsSection {
    private static final Map<Verdict.Answer, String> SIGNS =
            Map.of(Verdict.Answer.FITS, "✓", Verdict.Answer.DIFFERS, "✗", Verdict.Answer.NOT_CHECKED, "—");

    private final Verdict verdict;
    private final Texts text;
    private final VerdictWording wording;

    VerdictReasonsSection(Verdict verdict, Texts text, VerdictWording wording) {
        this.verdict = verdict;
        this.text = text;
        this.wording = wording;
    }

    public record Line(String sign, String kind, String words) {}

    /**
     * One of the two questions that the record answers.
     *
     * @param worst the gravest answer among its lines
     */
    public record Ask(String question, Verdict.Answer worst, List<Line> lines) {}

    public List<Ask> asks() {
        return Stream.of(ask("ask.code", true), ask("ask.fit", false))
                .filter(ask -> !ask.lines().isEmpty())
                .toList();
    }

    private Ask ask(String key, boolean aboutTheCode) {
        List<Verdict.Reason> reasons = verdict.reasons().stream()
                .filter(reason -> (reason.question() == Verdict.Question.ISSUED) == aboutTheCode)
                .toList();
        Verdict.Answer worst = Stream.of(Verdict.Answer.DIFFERS, Verdict.Answer.NOT_CHECKED)
                .filter(answer -> reasons.stream().anyMatch(reason -> wording.answer(reason) == answer))
                .findFirst()
                .orElse(Verdict.Answer.FITS);
        return new Ask(text.say(key), worst, lines(reasons));
    }

    private List<Line> lines(List<Verdict.Reason> reasons) {
        return reasons.stream()
                .map(reason -> new Line(
                        SIGNS.getOrDefault(wording.answer(reason), "—"),
                        text.say("mark." + wording.answer(reason)),
                        wording.why(reason)))
                .toList();
    }
}
