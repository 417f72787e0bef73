package com.jitrace.chain.node;

import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import java.util.Map;
import java.util.Objects;

/** Signs an epoch document with the operators' keys that lie on this machine. */
public final class EpochDocumentSigner {
    /** @param missing how many operators' signatures the document still needs */
    public record Approved(EpochDocument document, int missing) {}

    private EpochDocumentSigner() {}

    /**
     * @param archive whose state is that of its last certified block
     * @param keys by operator's name; keys that are not in force on the chain are not used
     */
    public static Approved approve(StoredChain archive, EpochDocument document, Map<String, SecretKey> keys) {
        GovernanceOperatorSet operators = Ledger.operators(archive.state().state());
        EpochDocument signed = document;
        int count = 0;
        for (Map.Entry<String, SecretKey> key : keys.entrySet()) {
            if (Objects.equals(
                    operators.keys().get(key.getKey()), key.getValue().publicKey())) {
                signed = signed.signedBy(key.getKey(), key.getValue());
                count++;
            }
        }
        return new Approved(signed, Math.max(0, operators.threshold() - count));
    }
}
