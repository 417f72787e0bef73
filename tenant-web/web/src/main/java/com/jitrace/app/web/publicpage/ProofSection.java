package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemPage.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What the chain proves about an item, and the data that identify this answer. */
public final class ProofSection {
    private static final Set<VerdictState> NOTHING_PROVED = Set.of(VerdictState.UNKNOWN, VerdictState.MISTYPED);

    private final Verdict verdict;
    private final Texts text;

    ProofSection(Verdict verdict, Texts text) {
        this.verdict = verdict;
        this.text = text;
    }

    public String proofSentence(boolean chainIsClosed) {
        if (verdict.isGuessable()) {
            return text.say("why.serial.guessable");
        }
        if (verdict.isWithoutDatabase()) {
            return text.say("proof.UNAVAILABLE");
        }
        String known = chainIsClosed ? "known-closed" : "known";
        String which =
                NOTHING_PROVED.contains(verdict.state()) ? verdict.state().name() : known;
        return text.say("proof." + which, String.valueOf(verdict.record().height()));
    }

    public List<Fact> proof() {
        List<Fact> facts = new ArrayList<>();
        verdict.item().ifPresent(item -> facts.add(new Fact(text.say("proof.item"), item.ref() + "/" + item.index())));
        if (verdict.record().blockTime() > 0) {
            facts.add(new Fact(
                    text.say("proof.certified"),
                    MinuteFormat.of(verdict.record().blockTime())));
        }
        return facts;
    }

    /** Data that identify this answer: its reference, time and operator. */
    public List<Fact> answer() {
        return List.of(
                new Fact(text.say("answer.reference"), verdict.reference()),
                new Fact(
                        text.say("proof.checked"),
                        MinuteFormat.of(verdict.record().checkedAt())),
                new Fact(text.say("proof.operator"), "JiTrace"));
    }
}
