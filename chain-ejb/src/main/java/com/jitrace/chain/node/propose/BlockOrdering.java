package com.jitrace.chain.node.propose;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Puts proposed block bodies into one order that is the same on every node. Bodies may be lost, repeated or delayed, but never reordered. */
public interface BlockOrdering extends AutoCloseable {
    /** What the consumer did with an ordered body. */
    enum Taking {
        /** The body was processed or skipped; the next one may be delivered. */
        DONE,
        /** The body cannot be decided yet: deliver it again before any other. */
        LATER
    }

    /** Receives the ordered bodies, one at a time. */
    @FunctionalInterface
    interface Consumer {
        /** @param term of the leader that proposed it */
        Taking ordered(long term, byte[] body);

        /** Receives a body that the leader has sent and that may never be ordered. An ordering need not announce any. */
        default void announced(long term, byte[] body) {
            // it comes again when it is ordered
        }
    }

    /** Names the present validators, for an ordering that has lost its own files. A validator calls it once, before it uses the ordering. */
    default void beginWith(Set<String> validators) {
        // this ordering has no members
    }

    /** Starts delivering. */
    void start(Consumer consumer);

    /** Whether this node is the leader, which may propose. */
    boolean leads();

    /** The number of the leader's term; it grows with every change of the leader. */
    long term();

    /** The name of the leader, if this node knows it. */
    Optional<String> leader();

    /** Completes with true after the body was ordered and consumed on this node, and with false if it may be lost. */
    CompletableFuture<Boolean> propose(byte[] body);

    /**
     * Asks another validator to become the leader. This node may remain leader for a while. If the other one did not accept, the next call asks a
     * different one.
     *
     * @param heard the nodes that were heard lately; if there are none, this node remains the leader
     */
    void handOver(List<String> heard);

    /** Neither follows nor elects these validators, until the next call. They may still follow another leader. */
    default void shun(Set<String> names) {
        // this ordering has no members
    }

    /** Why this node cannot take part any more, if the ordering's own files failed. */
    default Optional<String> trouble() {
        return Optional.empty();
    }

    /** Restarts the ordering on this node if it has stopped by itself. Validators call it repeatedly; it does nothing while the ordering runs. */
    default void takePart() {
        // this ordering has no members
    }

    /**
     * The same for a node that is no validator, so that it has the proposed blocks when it becomes one.
     *
     * @param height of its last certified block
     */
    default void listen(long height) {
        // this ordering has no members
    }

    /**
     * Stops taking part in the ordering for good: a halted node must not lead, and the others do not need a member that cannot vote. Further calls
     * do nothing.
     */
    default void leave() {
        // this ordering has no members
    }

    /**
     * Changes the members of the ordering towards these validators, one step per call. The leader calls it repeatedly. Returns at once.
     *
     * @param names as in the validator set
     * @param heard the nodes that were heard lately
     */
    default void members(Set<String> names, List<String> heard) {
        // this ordering has no members
    }

    @Override
    void close();
}
