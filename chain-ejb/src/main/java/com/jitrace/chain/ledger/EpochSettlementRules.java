package com.jitrace.chain.ledger;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.epoch.StuckBlockSettlement;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import java.util.Arrays;
import java.util.Optional;

/** Checks the epoch documents that settle a height, and derives what they require of its block. */
record EpochSettlementRules(EpochDocuments epochs, LedgerState before, long height) {
    /** Epoch and validators that the leaf of this block must name. */
    ActiveValidators named() {
        return epochs.beginningAt(height)
                .map(EpochSettlementRules::inForce)
                .orElseGet(() -> ValidatorSetState.inForce(before, height));
    }

    /** The validators whose votes count. For an adopted block these are the new epoch's, although its leaf names the old ones. */
    ActiveValidators voting() {
        return epochs.votedBy(height).map(EpochSettlementRules::inForce).orElseGet(this::named);
    }

    private static ActiveValidators inForce(EpochDocument document) {
        return new ActiveValidators(document.epoch(), document.set());
    }

    /**
     * Why a document for this height is invalid; empty if all are valid.
     *
     * @param prev leaf hash of the block leaf below this height; at height 1 the chain's id
     * @param below checkpoint text of that block; empty at height 1
     */
    Optional<String> fault(String prev, Optional<CheckpointText> below) {
        for (EpochDocument document : epochs.settling(height)) {
            Optional<String> fault = fault(document, prev, below);
            if (fault.isPresent()) {
                return fault.map(why -> "the document of epoch " + document.epoch() + ": " + why);
            }
        }
        return Optional.empty();
    }

    private Optional<String> fault(EpochDocument document, String prev, Optional<CheckpointText> below) {
        EpochSettlementRules until = new EpochSettlementRules(epochs.before(document.epoch()), before, height);
        if (!document.prev().equals(prev)) {
            return Optional.of("another block stands below height " + height);
        } else if (!document.approvedBy(GovernanceRules.operators(before))) {
            return Optional.of("not signed by enough operators, or by somebody else");
        }
        StuckBlockSettlement settlement = until.settlement(document, below);
        Optional<byte[]> bound = until.epochs.adopted(height);
        boolean due = bound.isPresent() || settlement.forced(document.reports()).isPresent();
        return settlement.fault(document.reports()).or(() -> keys(document)).or(() -> {
            if (due != document.block().isPresent()) {
                return Optional.of(due ? "a block must be adopted" : "no block must be adopted");
            }
            return bound.filter(b -> !Arrays.equals(b, document.block().orElseThrow()))
                    .map(b -> "an earlier document adopted another block");
        });
    }

    /** Must be called on the epochs before the document's own. */
    private StuckBlockSettlement settlement(EpochDocument document, Optional<CheckpointText> below) {
        return new StuckBlockSettlement(document.chain(), epochs.present(), height, voting().set(), below);
    }

    /** Refuses a vote key that was used before, and a validator's key that differs from the one named in its report. */
    private Optional<String> keys(EpochDocument document) {
        for (VerificationKey vkey : document.set().validators()) {
            if (ValidatorSetState.used(before, vkey)
                    || epochs.before(document.epoch()).documents().stream().anyMatch(d -> has(d.set(), vkey))) {
                return Optional.of("the key of " + vkey.name() + " was used before");
            }
        }
        return document.reports().stream()
                .map(ValidatorEpochReport::next)
                .filter(next -> document.set()
                        .named(next.name())
                        .filter(v -> !v.equals(next))
                        .isPresent())
                .findFirst()
                .map(next -> next.name() + " named another key");
    }

    private static boolean has(ValidatorSet set, VerificationKey vkey) {
        return set.validators().stream().anyMatch(v -> v.key().equals(vkey.key()));
    }

    /** The checkpoint text that the block of this height must have, if the reports require a certain block. */
    Optional<CheckpointText> forced(Optional<CheckpointText> below) {
        return epochs.settling(height).stream()
                .filter(d -> d.block().isPresent())
                .findFirst()
                .flatMap(first -> new EpochSettlementRules(epochs.before(first.epoch()), before, height)
                        .settlement(first, below)
                        .forced(first.reports()));
    }
}
