package com.jitrace.chain.node.propose;

import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.gateway.BatchReceipt;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The receipts and refusals that this node gave, while a client may still repeat a submission; a limited number. */
public final class BatchOutcomeCache {
    private static final int REMEMBERED_MAX = 100_000;

    private record Refused(BatchRefusal refusal, long notAfter) {}

    private final Map<String, Refused> refusals = bounded();
    private final Map<String, BatchReceipt> receipts = bounded();

    private static <V> Map<String, V> bounded() {
        return new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > REMEMBERED_MAX;
            }
        };
    }

    public synchronized void refuse(String batchId, BatchRefusal refusal, long notAfter) {
        refusals.put(batchId, new Refused(refusal, notAfter));
    }

    public synchronized Optional<BatchRefusal> refusal(String batchId, long now) {
        Refused refused = refusals.get(batchId);
        if (refused == null) {
            return Optional.empty();
        }
        if (refused.notAfter < now) {
            refusals.remove(batchId);
            return Optional.empty();
        }
        return Optional.of(refused.refusal);
    }

    public synchronized void forget(String batchId) {
        refusals.remove(batchId);
    }

    /** Stores the receipt unless the batch already has one; returns the stored one. */
    public synchronized BatchReceipt remember(BatchReceipt receipt) {
        BatchReceipt first = receipts.putIfAbsent(receipt.batchId(), receipt);
        return first == null ? receipt : first;
    }

    public synchronized Optional<BatchReceipt> receipt(String batchId) {
        return Optional.ofNullable(receipts.get(batchId));
    }
}
