package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.validator.Equivocation;
import com.jitrace.chain.validator.SigningWatermark;
import com.jitrace.chain.validator.Vote;
import com.jitrace.chain.validator.VoteTracker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * The chain on this node. Each block passes: validate → compare → leaves and watermark durable → sign → send → certificate → state →
 * durable → final. Every write holds this object's lock. Any failure halts the node: it stops voting and reports the reason.
 */
final class BlockPipeline implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(BlockPipeline.class.getName());

    /** Receives events while the lock is held, so implementations must return at once. */
    interface Watcher {
        /** This node voted for a block; other nodes should learn its vote. */
        void moved();

        void certified(ExecutedBlock block);

        void lied(Equivocation lie);
    }

    /** A block that this node voted for and that is not certified yet. Its changes are not in the state. */
    private record Pending(ExecutedBlock block, byte[] body, Vote vote) {
        CheckpointText text() {
            return vote.text();
        }
    }

    private final CertifiedChain certified;
    private final NodeIdentity identity;
    private final BlockStore blocks;
    private final InstantSource clock;
    private volatile boolean alone;
    private final Watcher watcher;

    private final LeaderBlockCrossCheck comparison;
    private final VoteTracker votes = new VoteTracker();
    private final RecentSignatures signatures = new RecentSignatures();
    private volatile Optional<Pending> pending = Optional.empty();
    private volatile Optional<String> haltReason = Optional.empty();

    /** The last block that clients may see. */
    private volatile ChainTip shown;

    private boolean closed;
    private boolean oriented;

    /** @param known returns a batch that this node has already opened and verified */
    BlockPipeline(
            Node.Parts parts, Ledger ledger, Function<SignedBatch, Optional<ParsedBatch>> known, Watcher watcher) {
        this.certified = new CertifiedChain(parts.archive(), ledger, known);
        this.identity = parts.identity();
        this.blocks = parts.blocks();
        this.clock = parts.clock();
        this.alone = parts.peers().names().isEmpty();
        this.watcher = watcher;

        this.comparison = new LeaderBlockCrossCheck(identity.name());
        this.shown = certified.tip();
    }

    /** Brings the state and the last block up to date with the disk. Halts the node if the blocks cannot be the ones that it wrote. */
    synchronized void recover() {
        haltReason = blocks.haltReason();
        if (haltReason.isPresent()) {
            LOG.log(Level.ERROR, "halted: {0}", haltReason.get());
            return;
        }
        try {
            certified.recover().or(certified::closed).or(this::unfitAlone).ifPresent(this::halt);
            shown = tip();
            if (haltReason.isEmpty()) {
                signatures.watch(setInForce(), clock.millis());
                certified
                        .lastCertificate()
                        .flatMap(CheckpointCertificate::parse)
                        .ifPresent(this::noteSigners);
            }
            if (haltReason.isEmpty() && blocks.height() > tip().height()) {
                finishTail();
            }
            if (haltReason.isEmpty()) {
                takeAdopted();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.ERROR, "replay", e);
            halt("replay failed: " + e.getMessage());
        }
    }

    private Optional<String> unfitAlone() {
        return alone
                ? new StoredChainStartupCheck(blocks, identity).unfitAlone(tip().height(), setInForce())
                : Optional.empty();
    }

    /** Handles a block that was written, and perhaps signed, but not certified when the node stopped. */
    private void finishTail() throws IOException {
        long height = tip().height() + 1;
        byte[] body = blocks.body(height);
        BlockValidation.Result result = certified.judge(BlockBody.decode(body));
        if (result instanceof BlockValidation.Valid valid) {
            Optional<CheckpointCertificate> reported = certified.reported(valid.block());
            if (reported.isPresent()) {
                settle(valid.block(), reported.get());
            } else if (alone || votes()) {
                vote(valid.block(), body, blocks::watermark);
            }
            // A node that does not vote wrote this block because it had a certificate, and will receive that again.
        } else if (certified.outdated(body)) {
            LOG.log(Level.WARNING, "height {0}: what was voted for in an earlier epoch is dropped", height);
            // Write the watermark first: after a crash between the two writes, nothing in this epoch is signed about
            // the remaining block.
            blocks.watermark(certified.mark());
            blocks.drop();
        } else {
            halt("height " + height + ": " + ((BlockValidation.Invalid) result).why());
        }
    }

    /** Votes for the block that an epoch document prescribes at the next height, if this node is a validator. */
    private void takeAdopted() throws IOException {
        Optional<byte[]> body = certified.adopted();
        if (body.isEmpty() || blocks.height() > tip().height() || !votes()) {
            return;
        }
        BlockValidation.Result result = certified.judge(BlockBody.decode(body.get()));
        if (result instanceof BlockValidation.Valid valid) {
            appendAndVote(valid.block(), body.get());
        } else {
            halt("the block of the epoch document: " + ((BlockValidation.Invalid) result).why());
        }
    }

    /**
     * Allows this node to vote. It now has all blocks that were certified at its start; if its disk were an older image, it would have found its
     * own signature in them. A node that started without peers gets here with its first one.
     */
    synchronized void allowVoting() {
        oriented = true;
        alone = false;
        notifyAll();
    }

    /** The caller holds the lock, and has asked {@link #mayVote}. */
    void appendAndVote(ExecutedBlock block, byte[] body) throws IOException {
        vote(block, body, mark -> blocks.append(block.firstIndex(), body, mark));
    }

    /** Makes a watermark durable, and the block that it is about. */
    private interface Marking {
        void write(SigningWatermark mark) throws IOException;
    }

    /** Votes for a block. With a quorum it is certified at once. */
    private void vote(ExecutedBlock block, byte[] body, Marking marking) throws IOException {
        CheckpointText text = certified.text(block.tip());
        if (!blocks.watermark().allows(certified.era(), text)) {
            halt("size " + text.size() + " was signed with another root, or a larger one was");
            return;
        }
        marking.write(SigningWatermark.of(certified.era(), block.header().height(), text));
        Vote vote = new Vote(text, identity.vote(text, setInForce()));
        votes.cast(setInForce(), vote);
        signatures.voted(identity.name(), vote);
        pending = Optional.of(new Pending(block, body, vote));
        // Sent before it is counted: a certified block has no vote to send any more, and others may need this one.
        watcher.moved();
        count();
        if (pending.isPresent() && alone) {
            halt("this node's vote alone is no quorum, and it has no peers");
        }
    }

    /** Counts another validator's vote. */
    synchronized void hear(String sender, Vote vote) {
        if (haltReason.isPresent() || closed) {
            return;
        }
        votes.hear(setInForce(), sender, vote).ifPresent(watcher::lied);
        signatures.voted(sender, vote);

        try {
            count();
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.ERROR, "writing a certificate", e);
            halt("certifying height " + (tip().height() + 1) + " failed: " + e.getMessage());
        }
    }

    private void count() throws IOException {
        if (pending.isPresent()) {
            ExecutedBlock block = pending.get().block();
            Optional<CheckpointCertificate> certificate =
                    votes.certificate(setInForce(), pending.get().text());
            if (certificate.isPresent()) {
                settle(block, certificate.get());
            }
        }
    }

    /** Makes a written block the tip. The caller holds the lock. */
    void settle(ExecutedBlock block, CheckpointCertificate certificate) throws IOException {
        certified.settle(block, certificate);
        noteSigners(certificate);
        comparison.release();
        pending = Optional.empty();
        if (alone) {
            // If the certificate is lost, the next start signs the same one.
            shown = tip();
        }
        watcher.certified(block);
        notifyAll();
        takeAdopted();
    }

    private void noteSigners(CheckpointCertificate ofTip) {
        long now = clock.millis();
        signatures.certified(ofTip, tip().time(), now);
        signatures.watch(setInForce(), now);
    }

    RecentSignatures signatures() {
        return signatures;
    }

    /** Why the next block could not include this batch; empty if it could. */
    synchronized Optional<BatchRefusal> refusal(ParsedBatch batch) {
        return certified.refusal(batch, clock.millis());
    }

    /** The validators that sign the next block. */
    ValidatorSet setInForce() {
        return certified.setInForce();
    }

    /** The epoch whose validators sign the next block. */
    synchronized long epoch() {
        return certified.epoch();
    }

    /** Whether this node has had no peers since its start. */
    boolean alone() {
        return alone;
    }

    /** Whether this node's key is one of those that sign the next block. */
    boolean member() {
        return identity.in(setInForce());
    }

    /** Whether this node votes at the next height. Heights that were settled or seen already need no votes, because their certificates exist. */
    boolean votes() {
        return member() && certified.era() == certified.presentEra() && tip().height() >= blocks.expected();
    }

    /**
     * Whether this node may vote for the block. If not, the block must not be written, because it would wait for this node's vote for ever: the
     * node is not a validator, or it has signed something else at this or a later height.
     */
    boolean mayVote(ExecutedBlock block) {
        if (!member()) {
            if (alone) {
                halt("this node's key is not in the validator set of height " + (tip().height() + 1)
                        + ": it does not vote");
            }
            return false;
        }
        return alone || (votes() && blocks.watermark().allows(certified.era(), certified.text(block.tip())));
    }

    /** Remembers the block that this node is about to propose, so that it is not executed again when it returns from the ordering. */
    synchronized void candidate(ExecutedBlock block) {
        certified.candidate(block);
    }

    /** Use it only with this object's lock. */
    CertifiedChain certified() {
        return certified;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized boolean isCaughtUp() {
        return oriented;
    }

    /** Whether this node works, and no block waits for votes here. */
    synchronized boolean isFree() {
        return pending.isEmpty() && haltReason.isEmpty() && !closed;
    }

    /** Votes for the ordered block once a quorum has got it from the leader of this term. */
    synchronized void voteIfConfirmed(long term) throws IOException {
        Optional<LeaderBlockCrossCheck.Held> confirmed = comparison.confirmed(term, setInForce(), votes);
        if (confirmed.isPresent()) {
            appendAndVote(
                    confirmed.get().block(), confirmed.get().proposal().body().bytes());
        }
    }

    LeaderBlockCrossCheck comparison() {
        return comparison;
    }

    ChainTip tip() {
        return certified.tip();
    }

    /**
     * The last block whose certificate is durable; for all that clients are told. Without that, a power cut and a lying validator together could
     * make a settlement choose another block than the one that was called final. A node without clients saves this sync.
     */
    ChainTip shown() {
        if (shown.height() < tip().height()) {
            sync();
        }
        return shown;
    }

    /** Makes the last certificate durable. */
    synchronized void sync() {
        if (haltReason.isPresent() || closed) {
            return;
        }
        try {
            blocks.sync();
            shown = tip();
        } catch (IOException e) {
            LOG.log(Level.ERROR, "syncing a certificate", e);
            halt("certifying height " + tip().height() + " failed: " + e.getMessage());
        }
    }

    /** The body that waits for votes, if this node voted for one. */
    Optional<byte[]> waiting() {
        return pending.map(Pending::body);
    }

    /** The block that waits for votes, if it has this body. */
    Optional<ExecutedBlock> votedFor(byte[] body) {
        return pending.filter(p -> Arrays.equals(p.body(), body)).map(Pending::block);
    }

    /** The message that tells other nodes this node's height, vote and clock. */
    synchronized PeerMessage.Standing standing(long asks, long answers) {
        try {
            return new PeerMessage.Standing(
                    tip().height(),
                    certified.lastCertificate(),
                    clock.millis(),
                    pending.map(p -> p.vote().note()),
                    asks,
                    answers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<String> haltReason() {
        return haltReason;
    }

    synchronized void halt(String why) {
        LOG.log(Level.ERROR, "halted, voting stopped: {0}", why);
        haltReason = Optional.of(why);
        notifyAll();
    }

    synchronized boolean awaitAfter(long height, long timeoutMillis) throws InterruptedException {
        long end = System.nanoTime() + timeoutMillis * 1_000_000;
        while (tip().height() <= height && !closed) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        return tip().height() > height;
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
