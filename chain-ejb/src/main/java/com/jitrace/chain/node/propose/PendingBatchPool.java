package com.jitrace.chain.node.propose;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Batches that wait for a block: first in, first out, but fair between authors if one of them sends very many. Thread-safe. */
public final class PendingBatchPool {
    public static final long POOL_BYTES_MAX = 64L << 20;
    public static final long AUTHOR_BYTES_MAX = 8L << 20;
    private static final int ROUND_BATCHES = 8;
    private static final int AUTHOR_CANDIDATES_MAX = 512;

    private record Waiting(ParsedBatch batch, long arrival) {}

    private record Candidate(int round, Waiting waiting) {}

    /** In the order of arrival. */
    private final Map<String, Waiting> byId = new LinkedHashMap<>();

    private final Map<String, Deque<Waiting>> byAuthor = new LinkedHashMap<>();
    private final Map<ByteBuffer, ParsedBatch> byLeaf = new HashMap<>();
    private final Map<String, Long> authorBytes = new HashMap<>();
    private long bytes;
    private long arrivals;

    /** Returns empty if the batch was added or already waits, otherwise why there is no room. */
    public synchronized Optional<String> offer(ParsedBatch batch) {
        String author = batch.header().author();
        long size = batch.bytes();
        if (byId.containsKey(batch.batchId())) {
            return Optional.empty();
        } else if (bytes + size > POOL_BYTES_MAX) {
            return Optional.of("the pool is full");
        } else if (authorBytes.getOrDefault(author, 0L) + size > AUTHOR_BYTES_MAX) {
            return Optional.of("the author's share of the pool is full");
        }
        Waiting waiting = new Waiting(batch, arrivals++);
        byId.put(batch.batchId(), waiting);
        byLeaf.put(ByteBuffer.wrap(batch.source().leaf()), batch);
        byAuthor.computeIfAbsent(author, a -> new ArrayDeque<>()).add(waiting);
        authorBytes.merge(author, size, Long::sum);
        bytes += size;
        notifyAll();
        return Optional.empty();
    }

    public synchronized Optional<ParsedBatch> get(String batchId) {
        return Optional.ofNullable(byId.get(batchId)).map(Waiting::batch);
    }

    /** The waiting batch that has exactly these bytes. */
    public synchronized Optional<ParsedBatch> opened(SignedBatch source) {
        return Optional.ofNullable(byLeaf.get(ByteBuffer.wrap(source.leaf())))
                .filter(b -> b.source().equals(source));
    }

    /** All batches in the order of arrival. */
    public synchronized List<ParsedBatch> waiting() {
        return byId.values().stream().map(Waiting::batch).toList();
    }

    /** The batch that has waited longest, apart from those with these ids. */
    public synchronized Optional<ParsedBatch> oldest(Set<String> except) {
        return byId.values().stream()
                .map(Waiting::batch)
                .filter(batch -> !except.contains(batch.batchId()))
                .findFirst();
    }

    /** False if an earlier batch of the same author still waits. */
    public synchronized boolean isFirstOfItsAuthor(ParsedBatch batch) {
        Deque<Waiting> queue = byAuthor.getOrDefault(batch.header().author(), new ArrayDeque<>());
        return !queue.isEmpty() && queue.getFirst().batch().batchId().equals(batch.batchId());
    }

    public synchronized ChainNetworkStatus.Waiting fill() {
        return new ChainNetworkStatus.Waiting(byId.size(), bytes, POOL_BYTES_MAX);
    }

    public synchronized boolean isEmpty() {
        return byId.isEmpty();
    }

    /** The batches in the order in which a block should include them. */
    public synchronized List<ParsedBatch> candidates() {
        List<Candidate> candidates = new ArrayList<>();
        for (Deque<Waiting> queue : byAuthor.values()) {
            int place = 0;
            for (Waiting waiting : queue) {
                if (place == AUTHOR_CANDIDATES_MAX) {
                    break;
                }
                candidates.add(new Candidate(place++ / ROUND_BATCHES, waiting));
            }
        }
        candidates.sort(Comparator.comparingInt(Candidate::round)
                .thenComparingLong(c -> c.waiting().arrival()));
        return candidates.stream().map(c -> c.waiting().batch()).toList();
    }

    public synchronized void remove(String batchId) {
        Waiting waiting = byId.remove(batchId);
        if (waiting == null) {
            return;
        }
        String author = waiting.batch().header().author();
        long size = waiting.batch().bytes();
        Deque<Waiting> queue = byAuthor.getOrDefault(author, new ArrayDeque<>());
        queue.remove(waiting);
        byLeaf.remove(ByteBuffer.wrap(waiting.batch().source().leaf()));
        bytes -= size;
        authorBytes.merge(author, -size, Long::sum);
        if (queue.isEmpty()) {
            byAuthor.remove(author);
            authorBytes.remove(author);
        }
    }

    /** Waits until the pool has a batch or the time is over. */
    public synchronized void await(long timeoutMillis) throws InterruptedException {
        long end = System.nanoTime() + timeoutMillis * 1_000_000;
        while (byId.isEmpty()) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return;
            }
            wait(left);
        }
    }

    public synchronized void wake() {
        notifyAll();
    }
}
