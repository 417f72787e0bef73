package com.jitrace.app.sync.outbox;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchReceipt;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.signing.PublicKey;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A chain that accepts every batch, recognises repeated ones by their id, and creates no blocks. */
final class CountingChain implements ChainGateway {
    private final Runnable onSubmission;
    private final Map<String, String> taken = new LinkedHashMap<>();
    private final Genesis genesis;

    CountingChain(Runnable onSubmission) {
        this.onSubmission = onSubmission;
        PublicKey key = SecretKey.ofSeed(new byte[SecretKey.SEED_BYTES]).publicKey();
        genesis = new Genesis(
                0,
                "counting.example/test",
                List.of(new Genesis.Operator("op1", key)),
                1,
                new ValidatorSet(List.of(new VerificationKey("v1.counting.example/test", key))));
    }

    /** The authorisations that the accepted batches revoke, in the order of their first submission. */
    synchronized List<String> revoked() {
        return new ArrayList<>(taken.values());
    }

    @Override
    public ValidatorSuccession succession() {
        return ValidatorSuccession.NONE;
    }

    @Override
    public Genesis genesis() {
        return genesis;
    }

    @Override
    public BatchSubmissionResult submit(SignedBatch batch) {
        RevokeAuthorisationStatement revoke = (RevokeAuthorisationStatement)
                LogEntry.parse(batch.entries().get(0)).statement();
        synchronized (this) {
            taken.putIfAbsent(batch.batchId(), revoke.auth());
        }
        onSubmission.run();
        return new BatchSubmissionResult.Accepted(
                new BatchReceipt(batch.batchId(), "nobody", 0, 0, message -> message));
    }

    @Override
    public synchronized BatchOutcome outcome(String batchId) {
        return taken.containsKey(batchId) ? new BatchOutcome.Waiting() : new BatchOutcome.Unknown();
    }

    @Override
    public ChainHead head() {
        return new ChainHead(0, 0, 0, Optional.empty());
    }

    @Override
    public Optional<ChainStandstill> standstill() {
        return Optional.empty();
    }

    @Override
    public ChainNetworkStatus network() {
        throw new UnsupportedOperationException("nobody who sends asks for the network");
    }

    @Override
    public List<CertifiedBlock> blocks(long fromHeight, int blocksMax) {
        return List.of();
    }

    @Override
    public boolean awaitBlockAfter(long height, long timeoutMillis) {
        return false;
    }

    @Override
    public Optional<EntryProof> proof(long index) {
        return Optional.empty();
    }

    @Override
    public StateProof state(String key) {
        throw new UnsupportedOperationException("nobody who sends asks for " + key);
    }
}
