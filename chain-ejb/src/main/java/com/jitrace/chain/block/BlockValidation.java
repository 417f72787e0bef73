package com.jitrace.chain.block;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a block may follow a tip: form, signatures, rules, state root and header, with the validators that the state names. Deterministic:
 * every node comes to the same result for the same block.
 *
 * @param chainId 64 hex digits
 */
public record BlockValidation(Ledger ledger, String chainId) {
    public sealed interface Result {}

    public record Valid(ExecutedBlock block) implements Result {}

    /**
     * The block may not follow this tip.
     *
     * @param leaf index of the first wrong leaf in the block
     */
    public record Invalid(int leaf, String why) implements Result {}

    /**
     * Opens the batch whose leaf is at an index of a block's leaves. A caller that checks many blocks may have opened it ahead of time on another
     * thread.
     */
    @FunctionalInterface
    public interface Opener {
        /** Throws {@link MalformedStatementException} if no complete batch is there. */
        ParsedBatch.Opening open(List<byte[]> leaves, int at);
    }

    /** Opens the batch at this index, without a cache. */
    public static ParsedBatch.Opening open(List<byte[]> leaves, int at, String chainId) {
        return ParsedBatch.open(batch(leaves, at), chainId);
    }

    /** The bytes of the batch at this index; throws {@link MalformedStatementException} if no complete batch is there. */
    public static SignedBatch batch(List<byte[]> leaves, int at) {
        int end = at + 1 + BatchHeader.parse(leaves.get(at)).count();
        if (end > leaves.size() - 1) {
            throw MalformedStatementException.form("a batch that reaches beyond its block");
        }
        return new SignedBatch(leaves.get(at), leaves.subList(at + 1, end));
    }

    public Result judge(ChainTip parent, LedgerState state, byte[] body) {
        try {
            return judge(parent, state, BlockBody.decode(body));
        } catch (MalformedStatementException e) {
            return new Invalid(0, e.detail());
        }
    }

    public Result judge(ChainTip parent, LedgerState state, List<byte[]> leaves) {
        return judge(parent, state, leaves, (all, at) -> open(all, at, chainId));
    }

    public Result judge(ChainTip parent, LedgerState state, List<byte[]> leaves, Opener opener) {
        int last = leaves.size() - 1;
        try {
            BlockHeader header = BlockHeader.parse(leaves.get(last));
            ActiveValidators inForce = ledger.named(state, parent.height() + 1);
            String misfit = misfit(parent, inForce, header);
            if (!misfit.isEmpty()) {
                return new Invalid(last, misfit);
            }
            Optional<String> unsettled = unsettled(parent, state, leaves);
            if (unsettled.isPresent()) {
                return new Invalid(last, unsettled.get());
            }
            BlockBuilder draft = new BlockBuilder(ledger, parent, state, header.time());
            Optional<Invalid> wrongBatch = addBatches(draft, leaves, opener);
            if (wrongBatch.isPresent()) {
                return wrongBatch.get();
            }
            ExecutedBlock executed = draft.close(inForce.epoch(), header.proposer(), header.set());
            if (!executed.header().equals(header)) {
                return new Invalid(last, "its leaf says " + header + ", its content is " + executed.header());
            }
            return forced(parent, state)
                            .filter(text -> !text.equals(executed.tip().checkpoint(text.origin())))
                            .isPresent()
                    ? new Invalid(last, "not the block that the reports voted for")
                    : new Valid(executed);
        } catch (MalformedStatementException e) {
            return new Invalid(last, e.detail());
        }
    }

    /** Adds the batches of these leaves to the draft, up to the first one that is wrong. */
    private static Optional<Invalid> addBatches(BlockBuilder draft, List<byte[]> leaves, Opener opener) {
        int at = 0;
        try {
            while (at < leaves.size() - 1) {
                ParsedBatch.Opening opening = opener.open(leaves, at);
                if (opening instanceof ParsedBatch.Closed closed) {
                    return Optional.of(refused(at, closed.refusal()));
                }
                ParsedBatch batch = ((ParsedBatch.Opened) opening).batch();
                BlockBuilder.Addition addition = draft.add(batch);
                if (addition instanceof BlockBuilder.Rejected rejected) {
                    return Optional.of(refused(at, rejected.refusal()));
                } else if (addition instanceof BlockBuilder.Full) {
                    return Optional.of(new Invalid(at, "more than a block may hold"));
                }
                at += batch.leaves();
            }
            return Optional.empty();
        } catch (MalformedStatementException e) {
            return Optional.of(new Invalid(at, e.detail()));
        }
    }

    private static Invalid refused(int batchLeaf, BatchRefusal refusal) {
        return new Invalid(batchLeaf + 1 + refusal.entry(), refusal.toString());
    }

    /** At a height that the operators settled, their documents must be valid, and the block must be the adopted one if there is one. */
    private Optional<String> unsettled(ChainTip parent, LedgerState state, List<byte[]> leaves) {
        long height = parent.height() + 1;
        if (ledger.epochs().settling(height).isEmpty()) {
            return Optional.empty();
        }
        return ledger.unsettled(state, height, parent.blockHash(), below(parent))
                .or(() -> ledger.epochs()
                        .adopted(height)
                        .filter(body -> !Arrays.equals(body, BlockBody.encode(leaves)))
                        .map(body -> "another block was adopted at height " + height));
    }

    private Optional<CheckpointText> forced(ChainTip parent, LedgerState state) {
        long height = parent.height() + 1;
        return ledger.epochs().adopted(height).flatMap(body -> ledger.forced(state, height, below(parent)));
    }

    private Optional<CheckpointText> below(ChainTip parent) {
        return parent.height() == 0
                ? Optional.empty()
                : Optional.of(parent.checkpoint(ledger.epochs().origin()));
    }

    private static String misfit(ChainTip parent, ActiveValidators inForce, BlockHeader header) {
        if (header.height() != parent.height() + 1 || !header.prev().equals(parent.blockHash())) {
            return "height " + header.height() + " does not follow height " + parent.height();
        } else if (header.time() <= parent.time()) {
            return "time " + header.time() + " is not after " + parent.time();
        } else if (header.epoch() != inForce.epoch()
                || !header.set().equals(inForce.set().hash().hex())) {
            return "of another epoch or validator set";
        } else if (inForce.set().named(header.proposer()).isEmpty()) {
            return "proposed by a stranger";
        }
        return "";
    }
}
