package com.jitrace.chain.node;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.node.propose.BlockProposal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The leader's last bodies and votes. The leader votes only for what is ordered, so its vote says what the ordering would say a round later. Not
 * thread-safe.
 */
final class LeaderProposalsAndVotes {
    /** A node that is further behind gets the bodies from the ordering. */
    private static final int KEPT_MAX = 2;

    private final Deque<BlockProposal> proposals = new ArrayDeque<>();
    private final Deque<CheckpointText> votes = new ArrayDeque<>();

    void sent(BlockProposal proposal) {
        keep(proposals, proposal);
    }

    /** The newest proposal for the block above this tip. */
    Optional<BlockProposal> above(ChainTip tip) {
        return proposals.stream().filter(p -> p.height() == tip.height() + 1).findFirst();
    }

    void voted(CheckpointText text) {
        if (!votes.contains(text)) {
            keep(votes, text);
        }
    }

    private static <T> void keep(Deque<T> kept, T newest) {
        kept.addFirst(newest);
        if (kept.size() > KEPT_MAX) {
            kept.removeLast();
        }
    }

    /** Removes the body of the next block if the leader has voted for it; the chain keeps it executed. */
    Optional<BlockProposal> ordered(CertifiedChain chain) {
        for (Optional<BlockProposal> next = next(chain.tip()); next.isPresent(); next = next(chain.tip())) {
            Optional<ExecutedBlock> block = chain.successor(next.get().body());
            if (block.isPresent() && votes.contains(chain.text(block.get().tip()))) {
                chain.candidate(block.get());
                return next;
            }
        }
        return Optional.empty();
    }

    /** Removes a body above the tip that has the size of one of the votes. Only its execution shows whether the vote is for it. */
    private Optional<BlockProposal> next(ChainTip tip) {
        proposals.removeIf(proposal -> proposal.height() <= tip.height());
        for (BlockProposal proposal : proposals) {
            long size = tip.log().size() + proposal.body().leaves().size();
            if (proposal.height() == tip.height() + 1 && votes.stream().anyMatch(v -> v.size() == size)) {
                proposals.remove(proposal);
                return Optional.of(proposal);
            }
        }
        return Optional.empty();
    }
}
