package com.jitrace.chain.node.peer;

import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SignedBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Messages between nodes, except the ordering of blocks. A receiver never trusts the sender: votes, certificates and batches carry signatures. */
public sealed interface PeerMessage {
    /**
     * The status of the sender.
     *
     * @param height of its last certified block
     * @param certificate of that block, as a proof
     * @param clock its time, milliseconds UTC
     * @param vote its vote for the next block, as a signed note, if it voted
     * @param asks number of the round in which a new leader asks for the receiver's status; 0 if it asks nothing
     * @param answers number of the round that this message answers; 0 if it was sent without a question
     */
    record Standing(
            long height, Optional<String> certificate, long clock, Optional<String> vote, long asks, long answers)
            implements PeerMessage {
        public Standing withoutVote() {
            return new Standing(height, certificate, clock, Optional.empty(), asks, answers);
        }
    }

    /** Requests certified blocks from this height on, and the block that waits for votes above them. */
    record Ask(long fromHeight) implements PeerMessage {}

    /**
     * Certified blocks, ascending and without gaps.
     *
     * @param waiting the body of the next block, if the sender voted for it and it is not certified yet
     */
    record Blocks(List<Certified> blocks, Optional<byte[]> waiting) implements PeerMessage {
        public Blocks {
            blocks = List.copyOf(blocks);
        }
    }

    /** @param note the certificate */
    record Certified(byte[] body, String note) {}

    /** Batches that wait for a block, sent to the leader. */
    record Offer(List<SignedBatch> batches) implements PeerMessage {
        public Offer {
            batches = List.copyOf(batches);
        }
    }

    /** Refusals by batch id, for offered batches that no block will include. */
    record Answers(Map<String, BatchRefusal> refusals) implements PeerMessage {
        public Answers {
            refusals = Map.copyOf(refusals);
        }
    }

    /**
     * The block that the sender got from the leader of a term. It will sign no other one of this or an earlier term at this height.
     *
     * @param hash SHA-256 of the body, 64 hex digits
     */
    record Received(long term, long height, String hash) implements PeerMessage {
        public static Received of(long term, long height, byte[] body) {
            return new Received(term, height, Hash.over(body).hex());
        }
    }

    /** The sender wants another leader than this one. */
    record Complaint(String leader, LeaderFault fault) implements PeerMessage {}
}
