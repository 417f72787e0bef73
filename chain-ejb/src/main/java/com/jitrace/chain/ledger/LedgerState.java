package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the rules read: the state after some block. */
public interface LedgerState extends StateMerkleTree.Nodes, ItemMerkleTree.Nodes {
    /** A value of the upper tree; docs/spec/formats.md lists the keys. */
    Optional<CanonicalJson> value(String key);

    /** The notAfter of the batch in which this author used this nonce. May be forgotten once a block is later than that. */
    Optional<Long> nonce(String author, String nonce);

    /** Receives runs of items with equal values, ascending and without gaps; first and last are both included. */
    @FunctionalInterface
    interface ItemRuns {
        void run(int first, int last, CanonicalJson value);
    }

    /** Reads the items first…last of one batch. */
    @FunctionalInterface
    interface ItemRange {
        void items(int first, int last, ItemRuns runs);
    }

    /** Reads the items first…last of a batch of {@code count} codes. */
    default void items(String batch, int count, int first, int last, ItemRuns runs) {
        Map<String, CanonicalJson> parsed = new HashMap<>();
        ItemMerkleTree.runs(
                this,
                batch,
                count,
                first,
                last,
                (from, to, text) -> runs.run(
                        from,
                        to,
                        parsed.computeIfAbsent(text, t -> CanonicalJson.parse(t.getBytes(StandardCharsets.UTF_8)))));
    }

    default CanonicalJson item(String batch, int count, int index) {
        List<CanonicalJson> found = new ArrayList<>(1);
        items(batch, count, index, index, (first, last, value) -> found.add(value));
        return found.get(0);
    }
    /**
     * The values that the entries of a batch replaced, {@code {author,entries[{i,leaf,pasts[]}],time}}. May be forgotten once a block is more than
     * 72 hours later than this time.
     */
    Optional<CanonicalJson> past(String batchId);
}
