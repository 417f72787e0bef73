package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.node.propose.BlockProposal;
import com.jitrace.chain.node.propose.OrderedBlockBody;
import com.jitrace.chain.validator.Vote;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Optional;

/** Decides what becomes of each block that a leader proposes: a vote, a wait, or nothing. It works under the lock of the {@link BlockPipeline}. */
final class BlockProposalVoteDecider {
    private static final System.Logger LOG = System.getLogger(BlockProposalVoteDecider.class.getName());
    private static final long AHEAD_MILLIS_MAX = 10_000;
    private static final long HOLD_STEP_MILLIS = 100;

    /** Is told of wrong proposals while the lock is held, so it must return at once. */
    interface Faults {
        void failed(long term, LeaderFault fault);
    }

    private final Node.Parts parts;
    private final BlockPipeline chain;
    private final CertifiedChain certified;
    private final LeaderBlockCrossCheck comparison;
    private final Faults faults;
    private final PostponedBlock holding = new PostponedBlock();
    private final LeaderProposalsAndVotes announcements = new LeaderProposalsAndVotes();

    BlockProposalVoteDecider(Node.Parts parts, BlockPipeline chain, Faults faults) {
        this.parts = parts;
        this.chain = chain;
        this.certified = chain.certified();
        this.comparison = chain.comparison();
        this.faults = faults;
    }

    /** Accepts an ordered body, and blocks while it cannot be decided yet. */
    BlockOrdering.Taking take(long term, byte[] body) {
        synchronized (chain) {
            BlockOrdering.Taking taking = ordered(term, body);
            while (taking == BlockOrdering.Taking.LATER && !chain.isClosed()) {
                try {
                    chain.wait(HOLD_STEP_MILLIS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return taking;
                }
                taking = ordered(term, body);
            }
            return taking;
        }
    }

    /** Accepts an ordered body. All nodes skip a body that is not a valid successor of the last certified block; it uses no height. */
    BlockOrdering.Taking ordered(long term, byte[] body) {
        synchronized (chain) {
            return read(term, body).map(this::ordered).orElse(BlockOrdering.Taking.DONE);
        }
    }

    private Optional<BlockProposal> read(long term, byte[] body) {
        Optional<BlockProposal> proposal = OrderedBlockBody.read(body).map(read -> new BlockProposal(term, read));
        if (proposal.isEmpty()) {
            faults.failed(term, LeaderFault.INVALID_BLOCK);
        }
        return proposal;
    }

    private BlockOrdering.Taking ordered(BlockProposal proposal) {
        long height = proposal.height();
        if (comparison.isSecond(proposal)) {
            faults.failed(proposal.term(), LeaderFault.TWO_BLOCKS);
            return BlockOrdering.Taking.DONE;
        } else if (chain.haltReason().isPresent() || chain.isClosed() || height < nextHeight()) {
            return BlockOrdering.Taking.DONE;
        } else if (height > nextHeight()) {
            return chain.alone() || isOfFormerLeader(proposal)
                    ? BlockOrdering.Taking.DONE
                    : holding.hold(height, parts.clock().millis());
        } else if (onlyListens()) {
            return BlockOrdering.Taking.DONE;
        } else if (!chain.isFree()) {
            return BlockOrdering.Taking.DONE;
        } else if (!chain.isCaughtUp() && !chain.alone() && chain.votes()) {
            return BlockOrdering.Taking.LATER;
        }
        try {
            return judged(proposal);
        } catch (IOException | RuntimeException e) {
            halt(e);
            return BlockOrdering.Taking.DONE;
        }
    }

    private BlockOrdering.Taking judged(BlockProposal proposal) throws IOException {
        receive(proposal);
        Optional<ExecutedBlock> successor = comparison
                .held()
                .filter(held -> held.proposal().hasBodyOf(proposal))
                .map(LeaderBlockCrossCheck.Held::block)
                .or(() -> certified.successor(proposal.body()));
        if (successor.isEmpty()) {
            faults.failed(proposal.term(), LeaderFault.INVALID_BLOCK);
            return BlockOrdering.Taking.DONE;
        }
        ExecutedBlock block = successor.get();
        if (!chain.mayVote(block)) {
            return BlockOrdering.Taking.DONE;
        } else if (isEarly(proposal.body())) {
            // The same body is delivered again until its time has come; keep the result.
            certified.candidate(block);
            return isOfFormerLeader(proposal) ? BlockOrdering.Taking.DONE : BlockOrdering.Taking.LATER;
        } else if (chain.alone()) {
            chain.appendAndVote(block, proposal.body().bytes());
        } else {
            comparison.hold(new LeaderBlockCrossCheck.Held(proposal, block, certified.text(block.tip())));
            chain.voteIfConfirmed(parts.ordering().term());
        }
        return BlockOrdering.Taking.DONE;
    }

    /** Such a node executes a block only once, when it has the certificate. */
    private boolean onlyListens() {
        return !chain.alone() && !chain.member();
    }

    /** Such a proposal is never waited for: the present leader's proposals are behind it. */
    private boolean isOfFormerLeader(BlockProposal proposal) {
        return !chain.alone() && proposal.term() < parts.ordering().term();
    }

    private boolean isEarly(OrderedBlockBody body) {
        return body.header().time() > parts.clock().millis() + AHEAD_MILLIS_MAX;
    }

    private void receive(BlockProposal next) {
        if (!chain.alone() && comparison.receive(next)) {
            tellReceived();
        }
    }

    /** Tells the others which block this node would vote for, if a quorum got the same one. */
    void tellReceived() {
        synchronized (chain) {
            if (chain.isFree() && chain.isCaughtUp() && chain.votes()) {
                comparison.message(nextHeight()).ifPresent(parts.peers()::sendToAll);
            }
        }
    }

    /** Accepts a body that the leader has sent. It counts as ordered as soon as the leader votes for it. */
    void announced(long term, byte[] body) {
        synchronized (chain) {
            read(term, body).ifPresent(announcements::sent);
            follow();
        }
    }

    /** Counts another validator's vote. */
    void hear(String sender, Vote vote) {
        boolean leads = parts.ordering().leader().equals(Optional.of(sender));
        synchronized (chain) {
            if (leads) {
                announcements.voted(vote.text());
            }
            chain.hear(sender, vote);
            follow();
        }
    }

    /** Learns which block another validator got. */
    void compare(String sender, PeerMessage.Received received) {
        comparison.hear(sender, received);
        if (comparison.held().isPresent() && chain.waiting().isEmpty()) {
            synchronized (chain) {
                follow();
            }
        }
    }

    private void follow() {
        try {
            if (chain.isFree()) {
                chain.voteIfConfirmed(parts.ordering().term());
            }
            if (chain.isFree() && !onlyListens()) {
                announcements.above(chain.tip()).ifPresent(this::receive);
                announcements.ordered(certified).ifPresent(this::ordered);
            }
        } catch (IOException | RuntimeException e) {
            halt(e);
        }
    }

    private void halt(Exception cause) {
        LOG.log(Level.ERROR, "writing a block", cause);
        chain.halt("writing height " + nextHeight() + " failed: " + cause.getMessage());
    }

    /** Whether a body is a valid next block whose time has come. */
    boolean follows(byte[] body) {
        synchronized (chain) {
            return OrderedBlockBody.read(body)
                    .filter(b -> !isEarly(b) && certified.judge(b.leaves()) instanceof BlockValidation.Valid)
                    .isPresent();
        }
    }

    /** Makes this node stand by its own proposal. False if it must not be proposed, because the chain has moved on or this node voted otherwise. */
    boolean proposing(long term, byte[] body) {
        if (chain.alone()) {
            return true;
        }
        synchronized (chain) {
            boolean votedOtherwise =
                    chain.waiting().filter(voted -> !Arrays.equals(voted, body)).isPresent();
            Optional<BlockProposal> own = read(term, body).filter(p -> p.height() == nextHeight() && !votedOtherwise);
            own.ifPresent(comparison::receive);
            return own.isPresent();
        }
    }

    private long nextHeight() {
        return chain.tip().height() + 1;
    }
}
