package com.jitrace.chain.bench;

import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.SignedBatch;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Submits batches to a node in this process and waits until they are final. */
record Client(Node node) {
    private static final int CLIENT_THREADS = 2;

    void settle(List<SignedBatch> batches) throws InterruptedException {
        for (SignedBatch batch : batches) {
            submit(batch);
        }
        awaitFinal(batches.get(batches.size() - 1).batchId());
    }

    private void awaitFinal(String batchId) throws InterruptedException {
        long height = node.head().height();
        BatchOutcome outcome = node.outcome(batchId);
        while (outcome instanceof BatchOutcome.Waiting) {
            node.awaitBlockAfter(height, 100);
            height = node.head().height();
            outcome = node.outcome(batchId);
        }
        if (!(outcome instanceof BatchOutcome.Final)) {
            throw new IllegalStateException("not final: " + outcome);
        }
    }

    void submit(SignedBatch batch) {
        BatchSubmissionResult submission = node.submit(batch);
        while (submission instanceof BatchSubmissionResult.Busy) {
            LockSupport.parkNanos(1_000_000);
            submission = node.submit(batch);
        }
        if (submission instanceof BatchSubmissionResult.Refused refused) {
            throw new IllegalStateException("refused: " + refused);
        }
    }

    /** Submits as fast as the node accepts. */
    void submitAll(List<SignedBatch> batches) throws InterruptedException {
        Thread[] clients = new Thread[CLIENT_THREADS];
        for (int i = 0; i < CLIENT_THREADS; i++) {
            // all batches of a brand are sent by the same client, which keeps their order
            int own = i;
            clients[i] = new Thread(() -> {
                for (int at = 0; at < batches.size(); at++) {
                    if (at / Load.BATCHES_PER_ROW % CLIENT_THREADS == own) {
                        submit(batches.get(at));
                    }
                }
            });
            clients[i].start();
        }
        for (Thread client : clients) {
            client.join();
        }
    }

    void awaitAll(List<SignedBatch> batches) throws InterruptedException {
        for (SignedBatch batch : batches) {
            awaitFinal(batch.batchId());
        }
    }
}
