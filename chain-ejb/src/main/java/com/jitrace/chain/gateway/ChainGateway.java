package com.jitrace.chain.gateway;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.signing.SignedBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Access to the chain for programs. Batches that one author submits in order are executed in order. Thread-safe. */
public interface ChainGateway {
    /** The first document of the chain: id, origin, quorum, validators and operators at its start. */
    Genesis genesis();

    /** What leads from the validators of the genesis to those who signed the published checkpoint. */
    ValidatorSuccession succession();

    /** Puts a batch into the pool, or refuses it if it can never be valid. An accepted batch is not final yet: see {@link #outcome}. */
    BatchSubmissionResult submit(SignedBatch batch);

    /** The outcome of a batch. A final outcome is always available, a refusal until the batch's notAfter and only while memory allows. */
    BatchOutcome outcome(String batchId);

    ChainHead head();

    /**
     * Why {@link #submit} accepts no batches at present: this node hears too few validators or has halted. Empty while it accepts them, unless the
     * pool is full.
     */
    Optional<ChainStandstill> standstill();

    /** The network as this node sees it, for monitoring. Sends no request to other nodes. */
    ChainNetworkStatus network();

    /** The version of the rules that each other node knows, by its name; 0 if it has not said. Empty for a node without peers. */
    default Map<String, Integer> rulesOfPeers() {
        return Map.of();
    }

    /**
     * Certified blocks from this height on, ascending. Returns at most {@code blocksMax}, fewer if they are large, none at the end of the chain.
     */
    List<CertifiedBlock> blocks(long fromHeight, int blocksMax);

    /** Waits until a block above this height is certified; false if the time ran out first. */
    boolean awaitBlockAfter(long height, long timeoutMillis) throws InterruptedException;

    /** The leaf at this index with its path to a published checkpoint; empty if no published checkpoint includes it yet. */
    Optional<EntryProof> proof(long index);

    /** The value of a key ({@code party.…}, or an item as {@code item/{ref}/{index}}), or its absence, at a published checkpoint. */
    StateProof state(String key);
}
