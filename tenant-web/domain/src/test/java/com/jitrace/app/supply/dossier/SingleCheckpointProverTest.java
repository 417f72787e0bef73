package com.jitrace.app.supply.dossier;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** While the chain publishes new checkpoints, either all entries are proven to the same one or there is no dossier. */
class SingleCheckpointProverTest {
    private static final TreeSet<Long> LEAVES = new TreeSet<>(List.of(3L, 5L, 8L));

    /** Publishes another checkpoint after a number of proofs; a checkpoint of size n includes the leaves below n. */
    private static final class Publishing implements ChainGateway {
        private final List<Long> asked = new ArrayList<>();
        private final int every;
        private long size;
        private int waits;

        Publishing(long size, int every) {
            this.size = size;
            this.every = every;
        }

        @Override
        public Optional<EntryProof> proof(long index) {
            asked.add(index);
            Optional<EntryProof> proof = index < size
                    ? Optional.of(new EntryProof(index, new byte[] {1}, List.of(), "checkpoint of " + size))
                    : Optional.empty();
            if (asked.size() % every == 0) {
                size++;
            }
            return proof;
        }

        @Override
        public boolean awaitBlockAfter(long height, long timeoutMillis) {
            waits++;
            size++;
            return true;
        }

        @Override
        public ChainHead head() {
            return new ChainHead(1, size, 1, Optional.empty());
        }

        @Override
        public ValidatorSuccession succession() {
            return ValidatorSuccession.NONE;
        }

        @Override
        public Genesis genesis() {
            throw new AssertionError("nobody asks for that");
        }

        @Override
        public BatchSubmissionResult submit(SignedBatch batch) {
            throw new AssertionError("nobody submits");
        }

        @Override
        public BatchOutcome outcome(String batchId) {
            throw new AssertionError("nobody asks for that");
        }

        @Override
        public Optional<ChainStandstill> standstill() {
            return Optional.empty();
        }

        @Override
        public ChainNetworkStatus network() {
            throw new AssertionError("nobody asks for that");
        }

        @Override
        public List<CertifiedBlock> blocks(long fromHeight, int blocksMax) {
            return List.of();
        }

        @Override
        public StateProof state(String key) {
            throw new AssertionError("nobody asks for that");
        }
    }

    private static List<String> checkpoints(Optional<List<EntryProof>> proofs) {
        return proofs.orElseThrow().stream()
                .map(EntryProof::checkpoint)
                .distinct()
                .toList();
    }

    @Test
    void inAQuietChainEveryEntryIsAskedForOnce() {
        Publishing chain = new Publishing(20, 1_000);
        assertThat(checkpoints(new SingleCheckpointProver(chain).prove(LEAVES))).containsExactly("checkpoint of 20");
        assertThat(chain.asked).containsExactly(3L, 5L, 8L);
        assertThat(chain.waits).isZero();
    }

    @Test
    void aCheckpointThatComesMeanwhileIsTheOneOfAll() {
        Publishing chain = new Publishing(20, 5);
        Optional<List<EntryProof>> proofs = new SingleCheckpointProver(new Publishing(20, 2)).prove(LEAVES);
        assertThat(proofs)
                .as("it moves on faster than three entries are proved")
                .isEmpty();
        chain.proof(1);
        chain.proof(1);
        chain.proof(1);
        assertThat(checkpoints(new SingleCheckpointProver(chain).prove(LEAVES))).hasSize(1);
        assertThat(chain.size).isGreaterThan(20);
    }

    @Test
    void itWaitsForTheCheckpointThatReachesTheNewestEntry() {
        Publishing chain = new Publishing(6, 1_000);
        assertThat(checkpoints(new SingleCheckpointProver(chain).prove(LEAVES))).containsExactly("checkpoint of 9");
        assertThat(chain.waits).isEqualTo(3);
    }

    @Test
    void anEntryThatNeverComesIsNotWaitedForWithoutEnd() {
        Publishing chain = new Publishing(6, 1_000);
        TreeSet<Long> far = new TreeSet<>(List.of(3L, 1_000_000L));
        assertThat(new SingleCheckpointProver(chain).prove(far)).isEmpty();
        assertThat(chain.waits).isEqualTo(SingleCheckpointProver.ROUNDS_MAX);
    }
}
