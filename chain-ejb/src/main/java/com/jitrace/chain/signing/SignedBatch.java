package com.jitrace.chain.signing;

import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import java.util.Arrays;
import java.util.List;

/** The bytes of a signed batch as they are sent: its leaf and its entries' leaves. Nothing is checked yet; see {@link ParsedBatch}. */
public record SignedBatch(byte[] leaf, List<byte[]> entries) {
    public SignedBatch {
        leaf = leaf.clone();
        entries = List.copyOf(entries);
    }

    /** Hex hash of tag "batch" and the header without sig; throws {@link MalformedStatementException} if the leaf is not a batch leaf. */
    public String batchId() {
        return idOf(BatchHeader.parse(leaf));
    }

    static String idOf(BatchHeader header) {
        return Hash.tagged(DomainSeparationTag.BATCH, header.unsigned()).hex();
    }

    public long bytes() {
        long bytes = leaf.length;
        for (byte[] entry : entries) {
            bytes += entry.length;
        }
        return bytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SignedBatch batch
                && Arrays.equals(leaf, batch.leaf)
                && Arrays.deepEquals(entries.toArray(), batch.entries.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(leaf);
    }
}
