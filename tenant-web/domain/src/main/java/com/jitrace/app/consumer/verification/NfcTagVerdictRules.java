package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.tap.TagTapStatus;
import java.util.Locale;
import java.util.Optional;

/** What the tap of an NFC tag adds to a verdict. A tagged item is green only after a fresh tap, and no tap makes a verdict better than its record. */
final class NfcTagVerdictRules {
    private NfcTagVerdictRules() {}

    static Verdict apply(Verdict verdict, TagTapStatus tap) {
        Verdict.Reason reason = reason(tap, verdict.isSaid(VerdictRules.EXPLAINED));
        boolean inOrder = verdict.state() == VerdictState.MATCH || verdict.state() == VerdictState.OPEN;
        VerdictState lowered = switch (reason.answer()) {
            case FITS -> verdict.state();
            case NOT_CHECKED -> VerdictState.OPEN;
            case DIFFERS -> VerdictState.REPEATED;
        };
        return verdict.with(inOrder ? lowered : verdict.state(), reason);
    }

    /** @param explained whether the brand has marked the code so, for example after it replaced a broken tag */
    private static Verdict.Reason reason(TagTapStatus tap, boolean explained) {
        TagTapStatus.Result result = explained && tap.result() == TagTapStatus.Result.SEVERAL_CHIPS
                ? TagTapStatus.Result.FRESH
                : tap.result();
        Verdict.Answer answer = switch (result) {
            case FRESH -> Verdict.Answer.FITS;
            case NONE, EARLIER -> Verdict.Answer.NOT_CHECKED;
            case REUSED, INVALID, SEVERAL_CHIPS -> Verdict.Answer.DIFFERS;
        };
        return new Verdict.Reason(
                Verdict.Question.TAG,
                answer,
                "tag." + result.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                tap.counter() == 0 ? "" : String.valueOf(tap.counter()));
    }

    /** Empty for an item without a tag. */
    static Optional<Verdict.Reason> reasonOf(Verdict verdict) {
        return verdict.reasons().stream()
                .filter(reason -> reason.question() == Verdict.Question.TAG)
                .findFirst();
    }

    /** The first screen when the tag suggests a copy. */
    static Optional<VerdictVariant> warning(Verdict verdict) {
        return reasonOf(verdict)
                .filter(reason -> reason.answer() == Verdict.Answer.DIFFERS)
                .map(reason -> new VerdictVariant("REPEATED." + reason.detail(), "amber"));
    }

    /** The first screen when a tap is what the item lacks. */
    static Optional<VerdictVariant> invitation(Verdict verdict) {
        return reasonOf(verdict)
                .filter(reason -> reason.answer() == Verdict.Answer.NOT_CHECKED)
                .map(reason -> new VerdictVariant("OPEN." + reason.detail(), "blue"));
    }
}
