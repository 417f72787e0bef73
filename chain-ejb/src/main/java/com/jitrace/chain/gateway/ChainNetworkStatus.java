package com.jitrace.chain.gateway;

import java.util.List;
import java.util.Optional;

/**
 * The network as this node sees it. Other nodes may see it differently. Times in milliseconds, sizes in bytes.
 *
 * @param chainId 64 hex digits
 * @param height of the last certified block; 0 before the first
 * @param size of the log after it
 * @param time of that block, UTC; empty before the first
 * @param ageMillis how long ago that was by this node's clock
 * @param finality how long blocks took; empty until the first block after this node's start
 * @param checkpointAgeMillis since the time of the block of the published checkpoint; empty before the first
 * @param self this node's name
 * @param validating whether this node is in the set that signs the next block
 * @param faulty f: how many faulty or malicious validators the set tolerates
 * @param quorum q: how many validators must sign
 * @param validators the set that signs the next block, in its order
 * @param validatorChanges how often operators changed the set; the next change has the following number
 * @param followers nodes that this node hears and that do not sign
 * @param standstill why no block can become final at present, as far as this node can tell
 * @param disk of the data folder; empty if the blocks are not on a disk, or the disk does not answer
 * @param haltReason why this node has halted, if it has; without paths of files
 * @param evidence the first equivocation of each key that this node found
 * @param shunned the last time that each validator was put out as the leader since this node's start, the newest first
 */
public record ChainNetworkStatus(
        String chainId,
        long epoch,
        long height,
        long size,
        Optional<Long> time,
        Optional<Long> ageMillis,
        Optional<Finality> finality,
        Optional<Long> checkpointAgeMillis,
        String self,
        boolean validating,
        int faulty,
        int quorum,
        List<Validator> validators,
        long validatorChanges,
        List<Follower> followers,
        Optional<ChainStandstill> standstill,
        Waiting pool,
        Optional<Disk> disk,
        Optional<String> haltReason,
        List<Evidence> evidence,
        List<Shunned> shunned) {
    public ChainNetworkStatus {
        validators = List.copyOf(validators);
        followers = List.copyOf(followers);
        evidence = List.copyOf(evidence);
        shunned = List.copyOf(shunned);
    }

    /**
     * Time from the timestamp of a block to its certificate on this node.
     *
     * @param medianMillis median over the newest blocks
     * @param blocks number of these blocks
     */
    public record Finality(long medianMillis, int blocks) {}

    /**
     * One validator of the set that signs the next block.
     *
     * @param keyHash of its vkey, 8 hex digits, as in its signature lines
     * @param heard whether a message from it arrived recently; always true for this node itself
     * @param heardMillis since its last message; empty if there was none since this node's start, or if it is this node
     * @param height the height that it states, which may be false
     * @param signedTime of the newest block on which this node has verified its signature, UTC; empty if there was none since this node's start
     */
    public record Validator(
            String name,
            String keyHash,
            boolean self,
            boolean heard,
            Optional<Long> heardMillis,
            Optional<Long> height,
            SigningState signing,
            Optional<Long> signedTime) {}

    /** @param height the height that it states, which may be false */
    public record Follower(String name, long height) {}

    /** The pool of batches that wait for a block. */
    public record Waiting(int batches, long bytes, long bytesMax) {}

    /** @param freeBytes what this process may still write */
    public record Disk(long freeBytes, long totalBytes) {}

    /**
     * Two checkpoints with different roots for one size, signed by one key.
     *
     * @param validator its name
     * @param vkey the key that verifies both notes
     * @param size of the log that both texts state
     * @param first C2SP signed note
     * @param second the contradicting one
     * @param entered whether the chain already flags that validator
     */
    public record Evidence(String validator, String vkey, long size, String first, String second, boolean entered) {}

    /**
     * A leader that the validators put out.
     *
     * @param time when, UTC
     * @param barred whether it is still kept from leading
     */
    public record Shunned(String validator, LeaderFault fault, long time, boolean barred) {}
}
