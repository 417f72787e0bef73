package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.entry.OwnKeyChainState;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.signing.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Keys that brands keep themselves. A countersignature needs no nonce, because each entry that requires one creates an id or has a sequence number.
 */
final class BrandKeyRules {
    private BrandKeyRules() {}

    /** The brand that has countersigned this batch; refuses a countersignature that is not valid in the state before the batch. */
    static Optional<String> countersigner(List<Statement> batch, LedgerState state, String chain, long time) {
        List<Statement> others = batch.subList(0, batch.size() - 1);
        for (Statement other : others) {
            unless(
                    !(other instanceof CountersignStatement),
                    RefusalReason.FIELD,
                    () -> "countersign is not the last entry");
        }
        if (!(batch.getLast() instanceof CountersignStatement last)) {
            return Optional.empty();
        }
        unless(time <= last.notAfter(), RefusalReason.COUNTERSIGNATURE, () -> "the countersignature has expired");
        byte[] message = DomainSeparationTag.COUNTERSIGN.before(
                CountersignStatement.signed(chain, last.brand(), others, last.notAfter()));
        unless(
                of(state, last.brand(), time)
                        .pub()
                        .flatMap(PublicKey::ofBase64)
                        .filter(key -> key.verifies(message, Base64.getDecoder().decode(last.signature())))
                        .isPresent(),
                RefusalReason.COUNTERSIGNATURE,
                () -> "the countersignature is not by the brand's own key");
        return Optional.of(last.brand());
    }

    static void requireCountersignature(EntryContext at, Statement statement, Optional<String> countersigner) {
        Optional<String> needed = CountersignStatement.neededFrom(at.author(), statement);
        if (needed.isPresent() && !needed.equals(countersigner)) {
            unless(
                    of(at.state(), needed.get(), at.time()).pub().isEmpty(),
                    RefusalReason.COUNTERSIGNATURE,
                    () -> "the brand's own key has not countersigned");
        }
    }

    /** Any party may relay a countersigned change, so that a veto does not depend on the key that the brand's server holds. */
    static void change(EntryContext at, OwnKeyChangeStatement change) {
        String name = name(change.brand());
        unless(
                at.known("party." + change.brand()).text("kind").equals("brand"),
                RefusalReason.FIELD,
                () -> "only brands have own keys");
        change.pub().ifPresent(GovernanceRules::validKey);
        OwnKeyChainState before = of(at.state(), change.brand(), at.time());
        if (change.lost() || before.pub().isEmpty()) {
            at.onlyBrand(change.brand(), name);
        }
        unless(
                before.pub().isPresent() || (!change.lost() && change.pub().isPresent()),
                RefusalReason.STATE,
                () -> "the brand has no own key");
        GovernanceRules.inTurn(before.json(), change.seq(), name);
        at.state().put(name, before.after(change, at.time()).json());
    }

    private static OwnKeyChainState of(LedgerState state, String brand, long time) {
        return state.value(name(brand))
                .map(OwnKeyChainState::of)
                .orElse(OwnKeyChainState.NONE)
                .at(time);
    }

    private static String name(String brand) {
        return "own-key." + brand;
    }
}
