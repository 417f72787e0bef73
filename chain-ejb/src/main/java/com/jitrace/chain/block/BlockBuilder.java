package com.jitrace.chain.block;

import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.ExecutionTime;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogFrontier;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.signing.ParsedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a block on top of a tip, batch by batch. Not thread-safe. */
public final class BlockBuilder {
    public sealed interface Addition {}

    public record Added() implements Addition {}

    /** The batch does not fit into this block any more; it may be valid in the next one. */
    public record Full() implements Addition {}

    public record Rejected(BatchRefusal refusal) implements Addition {}

    private static final int BLOCK_LEAF_BYTES_RESERVED = 1_024;
    private static final int LENGTH_BYTES = 2;

    private final Ledger ledger;
    private final ChainTip parent;
    private final long time;
    private final ItemNodeCache below;
    private final StateOverlay changes;
    private final List<byte[]> leaves = new ArrayList<>();
    private final List<Hash> hashes = new ArrayList<>();
    private final List<ExecutedBlock.Placed> batches = new ArrayList<>();
    private long bytes = BLOCK_LEAF_BYTES_RESERVED;
    private long touches;
    private int entries;

    /** @param time of the block, milliseconds UTC */
    public BlockBuilder(Ledger ledger, ChainTip parent, LedgerState state, long time) {
        this.ledger = ledger;
        this.parent = parent;
        this.time = time;
        this.below = new ItemNodeCache(state);
        this.changes = new StateOverlay(below);
        ledger.open(changes, new ExecutionTime(parent.height() + 1, time));
        if (parent.height() == 0 && parent.log().size() != 0) {
            throw new IllegalArgumentException("a log before the first block");
        }
    }

    public Addition add(ParsedBatch batch) {
        long moreBytes = batch.bytes() + (long) LENGTH_BYTES * batch.leaves();
        long moreTouches =
                batch.statements().stream().mapToLong(Statement::touches).sum();
        if (leaves.size() + batch.leaves() >= ChainLimits.BLOCK_LEAVES_MAX
                || bytes + moreBytes > ChainLimits.BLOCK_BYTES_MAX
                || touches + moreTouches > ChainLimits.BLOCK_TOUCHES_MAX && touches > 0) {
            return new Full();
        }
        if (moreTouches > ChainLimits.BLOCK_TOUCHES_MAX) {
            return new Rejected(new BatchRefusal(
                    com.jitrace.chain.entry.RefusalReason.LIMIT, -1, moreTouches + " item touches in one batch"));
        }
        Optional<BatchRefusal> refusal = ledger.execute(batch, changes, new ExecutionTime(parent.height() + 1, time));
        if (refusal.isPresent()) {
            return new Rejected(refusal.get());
        }
        batches.add(new ExecutedBlock.Placed(batch.batchId(), parent.log().size() + leaves.size()));
        leaves.add(batch.source().leaf());
        leaves.addAll(batch.source().entries());
        hashes.add(batch.leafHash());
        hashes.addAll(batch.entryHashes());
        entries += batch.statements().size();
        bytes += moreBytes;
        touches += moreTouches;
        return new Added();
    }

    public boolean isEmpty() {
        return leaves.isEmpty();
    }

    /** Appends the block leaf. The builder must not be used afterwards. */
    public ExecutedBlock close(long epoch, String proposer, String set) {
        BlockHeader header = new BlockHeader(
                batches.size(),
                entries,
                epoch,
                parent.height() + 1,
                parent.blockHash(),
                proposer,
                set,
                changes.seal().hex(),
                time);
        below.end();
        byte[] leaf = header.leaf();
        Hash leafHash = MerkleLogTree.leafHash(leaf);
        leaves.add(leaf);
        hashes.add(leafHash);
        List<ExecutedBlock.TileHash> tileHashes = new ArrayList<>();
        MerkleLogFrontier log = parent.log()
                .append(hashes, (level, index, hash) -> tileHashes.add(new ExecutedBlock.TileHash(level, index, hash)));
        ChainTip tip = new ChainTip(header.height(), leafHash.hex(), time, log);
        boolean halfFull = leaves.size() >= ChainLimits.BLOCK_LEAVES_MAX / 2
                || bytes >= ChainLimits.BLOCK_BYTES_MAX / 2
                || touches >= ChainLimits.BLOCK_TOUCHES_MAX / 2;
        return new ExecutedBlock(header, parent.log().size(), leaves, batches, changes, tileHashes, tip, halfFull);
    }
}
