package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The validators that follow from a genesis, and the checkpoints that they signed. Not thread-safe. */
public final class CheckpointSigners {
    private static final int KNOWN_NOTES_MAX = 1_000;

    /** A checkpoint with the set whose quorum signed it. */
    public record Signed(CheckpointCertificate certificate, ValidatorSet set) {
        public long size() {
            return certificate.checkpoint().size();
        }

        public Hash root() {
            return certificate.checkpoint().root();
        }

        /** The line to compare with what others have seen. */
        public String summary() {
            List<String> names = certificate.signers(set).stream().sorted().toList();
            return "size " + size() + ", root " + Base64.getEncoder().encodeToString(root().bytes()) + ", signed by "
                    + names.size() + " of " + set.validators().size() + ": " + String.join(", ", names);
        }
    }

    private final Genesis genesis;
    private final ValidatorSuccession succession;
    private final List<ValidatorSet> sets;
    private final Map<String, Signed> known = new HashMap<>();
    private Optional<Signed> newest = Optional.empty();

    public CheckpointSigners(Genesis genesis, ValidatorSuccession succession) {
        this.genesis = genesis;
        this.succession = succession;
        this.sets = succession.sets(genesis).reversed();
    }

    /** From the fields genesis and succession of a saved proof or an exported site. */
    public static CheckpointSigners of(CanonicalJson saved) {
        CanonicalJson succession = child(saved, "succession");
        return new CheckpointSigners(
                Genesis.parse(child(saved, "genesis").canonical()),
                succession.equals(CanonicalJson.EMPTY)
                        ? ValidatorSuccession.NONE
                        : ValidatorSuccession.parse(succession.canonical()));
    }

    /** From an installation or a mirror. */
    public static CheckpointSigners of(FileSet served) throws IOException {
        return of(served.json("/chain/genesis").with("succession", served.json("/chain/succession")));
    }

    public CheckpointSigners expecting(String chainId) {
        require(genesis.chainId().equals(chainId), "genesis: this is chain " + genesis.chainId());
        return this;
    }

    public Genesis genesis() {
        return genesis;
    }

    public ValidatorSuccession succession() {
        return succession;
    }

    /** The largest checkpoint that was accepted so far. */
    public Optional<Signed> newest() {
        return newest;
    }

    void requireKnown(BlockHeader block) {
        require(
                sets.stream().anyMatch(set -> set.hash().hex().equals(block.set())),
                "signed: the succession does not lead to the validators of block " + block.height());
    }

    public Signed signed(String note) {
        if (known.size() >= KNOWN_NOTES_MAX) {
            known.clear();
        }
        return known.computeIfAbsent(note, this::verify);
    }

    private Signed verify(String note) {
        Signed signed = CheckpointCertificate.parse(note)
                .filter(one -> one.checkpoint().origin().equals(genesis.origin()))
                .flatMap(one ->
                        sets.stream().filter(one::certifiedBy).findFirst().map(set -> new Signed(one, set)))
                .orElseThrow(() -> new ProofFailedException("no quorum of this chain signed its checkpoint"));
        newest = newest.filter(before -> before.size() >= signed.size()).or(() -> Optional.of(signed));
        return signed;
    }

    /** Checks {@code {checkpoint,inclusion,index,leaf}} and returns the leaf. */
    public CanonicalJson included(CanonicalJson proof) {
        Signed log = signed(proof.text("checkpoint"));
        byte[] leaf = proof.text("leaf").getBytes(UTF_8);
        require(
                MerkleLogTree.includes(
                        log.root(),
                        log.size(),
                        proof.whole("index"),
                        MerkleLogTree.leafHash(leaf),
                        ProofJsonReader.path(proof, "inclusion")),
                "its leaf is not in the log that was signed");
        return CanonicalJson.parse(leaf);
    }
}
