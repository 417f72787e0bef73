package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import com.jitrace.chain.gateway.BatchReceipt;
import com.jitrace.chain.signing.SecretKey;
import java.util.List;
import java.util.Optional;

/**
 * The node's name in the validator set, its vote keys, and a separate key for receipts, because a key must have only one purpose. If there are
 * several vote keys, the one in the validator set of a block is used. So a new key can be installed before the operators replace the old one on the
 * chain.
 */
public final class NodeIdentity {
    private final String name;
    private final List<SecretKey> voteKeys;
    private final SecretKey receiptKey;
    private final String receiptName;

    public NodeIdentity(String name, SecretKey voteKey, SecretKey receiptKey) {
        this(name, List.of(voteKey), receiptKey);
    }

    public NodeIdentity(String name, List<SecretKey> voteKeys, SecretKey receiptKey) {
        if (voteKeys.isEmpty()) {
            throw new IllegalArgumentException(name + " has no vote key");
        }
        this.name = name;
        this.voteKeys = List.copyOf(voteKeys);
        this.receiptKey = receiptKey;
        this.receiptName = receiptVkey().text();
    }

    public String name() {
        return name;
    }

    /** Whether this node is in the set: its name with one of its keys. */
    boolean in(ValidatorSet set) {
        return key(set).isPresent();
    }

    private Optional<SecretKey> key(ValidatorSet set) {
        return set.named(name)
                .flatMap(v -> voteKeys.stream()
                        .filter(k -> k.publicKey().equals(v.key()))
                        .findFirst());
    }

    /** Whether one of this node's keys made this signature. */
    boolean made(NoteSignatureLine line, CheckpointText text) {
        return voteKeys.stream().anyMatch(k -> line.isOf(new VerificationKey(name, k.publicKey()), text.text()));
    }

    /** This node's entry in the set. */
    Optional<VerificationKey> voter(ValidatorSet set) {
        return key(set).map(k -> new VerificationKey(name, k.publicKey()));
    }

    /** Signs a report with the vote key of this set; there must be one. */
    ValidatorEpochReport report(ValidatorEpochReport unsigned, ValidatorSet set) {
        return ValidatorEpochReport.sign(unsigned, key(set).orElseThrow());
    }

    /** The key that verifies this node's receipts. */
    public VerificationKey receiptVkey() {
        return new VerificationKey(name + "/receipts", receiptKey.publicKey());
    }

    /** Votes with the vote key of this set; there must be one. */
    NoteSignatureLine vote(CheckpointText text, ValidatorSet set) {
        return NoteSignatureLine.sign(text.text(), name, key(set).orElseThrow());
    }

    BatchReceipt receipt(String batchId, long notAfter, long received) {
        return new BatchReceipt(batchId, receiptName, notAfter, received, receiptKey::sign);
    }

    @Override
    public String toString() {
        return name;
    }
}
