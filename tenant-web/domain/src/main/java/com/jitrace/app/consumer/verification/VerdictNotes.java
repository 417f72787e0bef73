package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words the notes below a verdict: about the tag, the lot's days, the owner, uncertified acts and, if it matters, the age of the record. */
final class VerdictNotes {
    private final VerdictWording wording;
    private final Verdict verdict;
    private final Texts text;

    VerdictNotes(VerdictWording wording) {
        this.wording = wording;
        this.verdict = wording.verdict();
        this.text = wording.text();
    }

    List<String> all() {
        List<String> notes = new ArrayList<>();
        NfcTagVerdictRules.reasonOf(verdict)
                .filter(tag -> !wording.variant().key().endsWith(tag.detail())
                        && !wording.colour().equals("red"))
                .ifPresent(tag -> notes.add(wording.why(tag)));
        wording.opened().filter(any -> !wording.variant().isAboutSeal()).ifPresent(notes::add);
        if (verdict.label().isExpired() && !wording.variant().equals(VerdictVariant.EXPIRED)) {
            notes.add(text.say("note.expired", wording.expiry()));
        }
        if (verdict.isSaid(VerdictRules.HELD) && !wording.variant().equals(VerdictVariant.HELD)) {
            notes.add(text.say("note.held", verdict.brand()));
        }
        verdict.label().passedBestBefore().ifPresent(last -> notes.add(text.say("note.best-before", text.day(last))));
        verdict.owner()
                .flatMap(ItemOwnership::recovery)
                .ifPresent(recovery -> notes.add(text.say("note.recovery", wording.day(recovery.from()))));
        registration().ifPresent(notes::add);
        verdict.reasons().stream()
                .filter(reason -> VerdictWording.isOfRestore(reason) || verdict.state() == VerdictState.UNAVAILABLE)
                .filter(reason -> !(reason.detail().equals(VerdictWording.WARNINGS_LOST)
                        && wording.colour().equals("red")))
                .forEach(reason -> notes.add(wording.why(reason)));
        verdict.label().possibleRecalls().forEach(possible -> notes.add(possibleRecall(possible)));
        if (!verdict.isGuessable() && ScannedLabelText.suggestsOtherKeyboard(verdict.code())) {
            notes.add(text.say("receiving.keyboard"));
        }
        notes.addAll(freshness());
        return notes;
    }

    private Optional<String> registration() {
        if (verdict.owner().isEmpty()) {
            return verdict.isHiddenCodeKnown() ? Optional.of(text.say("note.code-known")) : Optional.empty();
        }
        return verdict.owner()
                .map(ItemOwnership::registration)
                .filter(registration -> registration.disputedAt().isPresent())
                .map(registration -> registration
                        .voidableFrom()
                        .map(from -> text.say("note.disputed.word", wording.day(from)))
                        .orElseGet(() -> text.say("note.disputed.sale")));
    }

    private String possibleRecall(RecallInForce possible) {
        Object[] words = wording.recall(possible.in(text));
        return text.say(
                possible.scope().equals("lot") ? "note.recalled-lot" : "note.recalled-some",
                possible.subject(),
                words[1],
                words[2]);
    }

    private List<String> freshness() {
        List<String> notes = new ArrayList<>();
        // the page has told of an opening already
        verdict.record().waiting().stream()
                .filter(act -> !act.equals("observe") || !verdict.isSaid(VerdictRules.OPENED))
                .forEach(act -> notes.add(text.say("note.waiting", text.say("act." + act))));
        if (verdict.record().still()) {
            notes.add(text.say("note.still"));
        }
        if (verdict.record().ageIsSaid()) {
            notes.add(text.say("note.age", verdict.record().ageMinutes()));
        } else if (verdict.record().still()) {
            notes.add(text.say("note.age-seconds", verdict.record().ageSeconds()));
        }
        return notes;
    }
}
