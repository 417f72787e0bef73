package com.jitrace.chain.signing;

import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A batch whose form, chain, count and root were checked (steps 1 and 2 of {@link RefusalReason}); its signature was not. */
public final class ParsedBatch {
    /** Either an opened batch or the reason why it is refused. */
    public sealed interface Opening {}

    public record Opened(ParsedBatch batch) implements Opening {}

    public record Closed(BatchRefusal refusal) implements Opening {}

    private final SignedBatch source;
    private final long bytes;
    private final BatchHeader header;
    private final byte[] signed;
    private final String batchId;
    private final List<Statement> statements;
    private final Hash leafHash;
    private final List<Hash> entryHashes;
    private volatile Optional<PublicKey> verified = Optional.empty();

    private ParsedBatch(SignedBatch source, BatchHeader header, List<Statement> statements, List<Hash> entryHashes) {
        this.source = source;
        this.bytes = source.bytes();
        this.header = header;
        this.signed = DomainSeparationTag.BATCH.before(header.unsigned());
        this.batchId = Hash.over(signed).hex();
        this.statements = List.copyOf(statements);
        this.leafHash = MerkleLogTree.leafHash(source.leaf());
        this.entryHashes = List.copyOf(entryHashes);
    }

    public static Opening open(SignedBatch source, String chainId) {
        int place = -1;
        try {
            if (source.entries().size() > ChainLimits.BATCH_ENTRIES_MAX
                    || source.bytes() > ChainLimits.BATCH_BYTES_MAX) {
                throw MalformedStatementException.limit(
                        source.entries().size() + " entries, " + source.bytes() + " bytes");
            }
            BatchHeader header = BatchHeader.parse(source.leaf());
            List<LogEntry> entries = new ArrayList<>();
            for (byte[] leaf : source.entries()) {
                place++;
                entries.add(LogEntry.parse(leaf));
            }
            place = -1;
            List<Hash> hashes =
                    source.entries().stream().map(MerkleLogTree::leafHash).toList();
            fits(header, chainId, entries, hashes);
            return new Opened(new ParsedBatch(
                    source, header, entries.stream().map(LogEntry::statement).toList(), hashes));
        } catch (MalformedStatementException e) {
            return new Closed(e.at(place));
        }
    }

    private static void fits(BatchHeader header, String chainId, List<LogEntry> entries, List<Hash> hashes) {
        if (!header.chain().equals(chainId)) {
            throw new MalformedStatementException(RefusalReason.BAD_BATCH, "for chain " + header.chain());
        }
        if (header.count() != entries.size()) {
            throw new MalformedStatementException(
                    RefusalReason.BAD_BATCH, header.count() + " entries announced, " + entries.size() + " given");
        }
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).place() != i || !entries.get(i).nonce().equals(header.nonce())) {
                throw new MalformedStatementException(
                        RefusalReason.BAD_BATCH, "entry " + i + " is not of this batch or place");
            }
        }
        if (!MerkleLogTree.rootOfHashes(hashes).hex().equals(header.root())) {
            throw new MalformedStatementException(RefusalReason.BAD_BATCH, "the root does not fit the entries");
        }
    }

    public SignedBatch source() {
        return source;
    }

    /** The size of all its leaves. */
    public long bytes() {
        return bytes;
    }

    public BatchHeader header() {
        return header;
    }

    public String batchId() {
        return batchId;
    }

    public List<Statement> statements() {
        return statements;
    }

    public Hash leafHash() {
        return leafHash;
    }

    /** Leaf hashes of the entries. */
    public List<Hash> entryHashes() {
        return entryHashes;
    }

    public int leaves() {
        return 1 + statements.size();
    }

    /** Checks the signature (step 4). A valid result is remembered, so that a block does not verify again what was verified on submission. */
    public boolean signedBy(PublicKey key) {
        if (verified.filter(key::equals).isPresent()) {
            return true;
        }
        boolean valid = key.verifies(signed, header.signature());
        if (valid) {
            verified = Optional.of(key);
        }
        return valid;
    }
}
