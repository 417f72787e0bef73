package com.jitrace.chain.epoch;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An entry that adds or removes a validator, with the proof that it stands in a block that the former validators certified.
 *
 * @param entry the entry
 * @param block the leaf that closes its block
 * @param checkpoint the certificate of that block, to which both paths lead
 */
public record CertifiedValidatorChange(Included entry, Included block, String checkpoint) {

    /** A leaf with its RFC 6962 path, from its sibling upwards. */
    public record Included(long index, String leaf, List<Hash> path) {
        public Included {
            path = List.copyOf(path);
        }

        private byte[] bytes() {
            return leaf.getBytes(StandardCharsets.UTF_8);
        }

        private boolean isIn(CheckpointText log) {
            return MerkleLogTree.includes(log.root(), log.size(), index, MerkleLogTree.leafHash(bytes()), path);
        }

        private CanonicalJson json() {
            return CanonicalJson.EMPTY
                    .with("inclusion", Hash.joined(path))
                    .with("index", index)
                    .with("leaf", leaf);
        }

        private static Included of(CanonicalJson change, String field) {
            if (!(change.get(field).orElse(CanonicalJson.EMPTY) instanceof CanonicalJson written)) {
                throw MalformedStatementException.form("no " + field);
            }
            return new Included(written.whole("index"), written.text("leaf"), Hash.split(written.text("inclusion")));
        }
    }

    /** The validators after the change; empty unless one of the known sets certified it in this log. */
    Optional<ValidatorSet> after(List<ValidatorSet> known, String origin) {
        BlockHeader header = BlockHeader.parse(block.bytes());
        // An entry of an earlier block would be applied to a set that it never changed.
        boolean inBlock = entry.index() >= block.index() - header.batches() - header.entries();
        Optional<CheckpointCertificate> certificate =
                CheckpointCertificate.parse(checkpoint).filter(note -> hasBoth(note.checkpoint(), origin));
        if (!inBlock
                || certificate.isEmpty()
                || !(LogEntry.parse(entry.bytes()).statement() instanceof ValidatorChangeStatement change)) {
            return Optional.empty();
        }
        return known.stream()
                .filter(set -> set.hash().hex().equals(header.set()))
                .findFirst()
                .filter(certificate.get()::certifiedBy)
                .map(before -> changed(before, change));
    }

    private boolean hasBoth(CheckpointText log, String origin) {
        return log.origin().equals(origin) && block.index() == log.size() - 1 && block.isIn(log) && entry.isIn(log);
    }

    private static ValidatorSet changed(ValidatorSet before, ValidatorChangeStatement change) {
        List<VerificationKey> next = new ArrayList<>(before.validators());
        change.add().flatMap(VerificationKey::parse).ifPresent(next::add);
        change.remove()
                .ifPresent(name -> next.removeIf(validator -> validator.name().equals(name)));
        return new ValidatorSet(next);
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("block", block.json())
                .with("checkpoint", checkpoint)
                .with("entry", entry.json());
    }

    static CertifiedValidatorChange of(CanonicalJson written) {
        return new CertifiedValidatorChange(
                Included.of(written, "entry"), Included.of(written, "block"), written.text("checkpoint"));
    }
}
