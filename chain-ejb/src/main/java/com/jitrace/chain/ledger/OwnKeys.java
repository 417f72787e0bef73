package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolation.unless;

import com.jitrace.chain.entry.Countersign;
import com.jitrace.chain.entry.OwnKey;
import com.jitrace.chain.entry.OwnKeyChange;
import com.jitrace.chain.entry.Reason;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Tag;
import com.jitrace.chain.signing.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Keys that brands keep themselves. A countersignature needs no nonce, because each entry that requires one creates an id or has a sequence number.
 */
final class OwnKeys {
    private OwnKeys() {}

    /** The brand that has countersigned this batch; refuses a countersignature that is not valid in the state before the batch. */
    static Optional<String> countersigner(List<Statement> batch, State state, String chain, long time) {
        List<Statement> others = batch.subList(0, batch.size() - 1);
        for (Statement other : others) {
            unless(!(other instanceof Countersign), Reason.FIELD, () -> "countersign is not the last entry");
        }
        if (!(batch.getLast() instanceof Countersign last)) {
            return Optional.empty();
        }
        unless(time <= last.notAfter(), Reason.COUNTERSIGNATURE, () -> "the countersignature has expired");
        byte[] message = Tag.COUNTERSIGN.before(Countersign.signed(chain, last.brand(), others, last.notAfter()));
        unless(
                of(state, last.brand(), time)
                        .pub()
                        .flatMap(PublicKey::ofBase64)
                        .filter(key -> key.verifies(message, Base64.getDecoder().decode(last.signature())))
                        .isPresent(),
                Reason.COUNTERSIGNATURE,
                () -> "the countersignature is not by the brand's own key");
        return Optional.of(last.brand());
    }

    static void requireCountersignature(Context at, Statement statement, Optional<String> countersigner) {
        Optional<String> needed = Countersign.neededFrom(at.author(), statement);
        if (needed.isPresent() && !needed.equals(countersigner)) {
            unless(
                    of(at.state(), needed.get(), at.time()).pub().isEmpty(),
                    Reason.COUNTERSIGNATURE,
                    () -> "the brand's own key has not countersigned");
        }
    }

    /** Any party may relay a countersigned change, so that a veto does not depend on the key that the brand's server holds. */
    static void change(Context at, OwnKeyChange change) {
        String name = name(change.brand());
        unless(
                at.known("party." + change.brand()).text("kind").equals("brand"),
                Reason.FIELD,
                () -> "only brands have own keys");
        change.pub().ifPresent(Governance::validKey);
        OwnKey before = of(at.state(), change.brand(), at.time());
        if (change.lost() || before.pub().isEmpty()) {
            at.onlyBrand(change.brand(), name);
        }
        unless(
                before.pub().isPresent() || (!change.lost() && change.pub().isPresent()),
                Reason.STATE,
                () -> "the brand has no own key");
        Governance.inTurn(before.json(), change.seq(), name);
        at.state().put(name, before.after(change, at.time()).json());
    }

    private static OwnKey of(State state, String brand, long time) {
        return state.value(name(brand)).map(OwnKey::of).orElse(OwnKey.NONE).at(time);
    }

    private static String name(String brand) {
        return "own-key." + brand;
    }
}
