package com.jitrace.chain.epoch;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import java.util.ArrayList;
import java.util.List;

/**
 * How the validators of a chain followed those of its genesis, for a reader who has no blocks (docs/spec/formats.md).
 *
 * @param changes in the order of the log
 */
public record ValidatorSuccession(List<EpochDocument> epochs, List<CertifiedValidatorChange> changes) {
    /** Of a chain that has the validators of its genesis. */
    public static final ValidatorSuccession NONE = new ValidatorSuccession(List.of(), List.of());

    public ValidatorSuccession {
        epochs = List.copyOf(epochs);
        changes = List.copyOf(changes);
    }

    public boolean isEmpty() {
        return epochs.isEmpty() && changes.isEmpty();
    }

    /** The sets that follow from this genesis, its own first. A step that does not hold adds none; one of a wrong form throws {@link MalformedStatementException}. */
    public List<ValidatorSet> sets(Genesis genesis) {
        List<ValidatorSet> sets = new ArrayList<>(List.of(genesis.validatorSet()));
        for (EpochDocument epoch : epochs) {
            if (epoch.chain().equals(genesis.chainId()) && epoch.approvedBy(genesis.asOperators())) {
                sets.add(epoch.set());
            }
        }
        for (CertifiedValidatorChange change : changes) {
            change.after(sets, genesis.origin()).ifPresent(sets::add);
        }
        return List.copyOf(sets);
    }

    public byte[] canonical() {
        return CanonicalJson.EMPTY
                .with(
                        "changes",
                        new Json.Array(changes.stream()
                                .<Json>map(CertifiedValidatorChange::json)
                                .toList()))
                .with(
                        "epochs",
                        new Json.Array(
                                epochs.stream().<Json>map(EpochDocument::json).toList()))
                .canonical();
    }

    /** Reads what {@link #canonical} wrote; throws {@link MalformedStatementException}. */
    public static ValidatorSuccession parse(byte[] canonical) {
        CanonicalJson written = CanonicalJson.parse(canonical);
        try {
            return new ValidatorSuccession(
                    written.objects("epochs", EpochDocument::of),
                    written.objects("changes", CertifiedValidatorChange::of));
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw MalformedStatementException.form("no succession: " + e.getMessage());
        }
    }
}
