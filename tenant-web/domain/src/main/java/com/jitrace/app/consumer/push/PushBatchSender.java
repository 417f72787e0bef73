package com.jitrace.app.consumer.push;

import com.jitrace.app.outbound.OutboundConnections;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** Sends a list of requests over several connections. A push service that keeps failing is left alone, so that it does not hold up the others. */
final class PushBatchSender {
    private static final Logger LOG = Logger.getLogger(PushBatchSender.class.getName());
    private static final int CONNECTIONS_MAX = 32;
    private static final int FAILURES_IN_A_ROW_MAX = 8;
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(30);

    private final OutboundGuard guard;
    private final List<OutboundRequest> requests;
    private final AtomicReferenceArray<PushResult> outcomes;
    private final AtomicInteger next = new AtomicInteger();
    private final Map<String, Integer> failuresInARow = new ConcurrentHashMap<>();
    private final Map<String, String> lastFaults = new ConcurrentHashMap<>();
    private final long end = System.nanoTime() + BEGUN_WITHIN.toNanos();

    PushBatchSender(OutboundGuard guard, List<OutboundRequest> requests) {
        this.guard = guard;
        this.requests = requests;
        outcomes = new AtomicReferenceArray<>(
                Collections.nCopies(requests.size(), PushResult.TRY_LATER).toArray(PushResult[]::new));
    }

    List<PushResult> run() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < Math.min(CONNECTIONS_MAX, requests.size()); i++) {
                threads.execute(this::sendUntilDone);
            }
        }
        if (!lastFaults.isEmpty()) {
            LOG.warning("push services did not accept all messages to owners: " + lastFaults);
        }
        return IntStream.range(0, requests.size()).mapToObj(outcomes::get).toList();
    }

    private void sendUntilDone() {
        try (OutboundConnections connections = guard.connections()) {
            for (int i = next.getAndIncrement(); i < requests.size() && hasTime(); i = next.getAndIncrement()) {
                String service = requests.get(i).address().getAuthority();
                if (failuresInARow.getOrDefault(service, 0) < FAILURES_IN_A_ROW_MAX) {
                    outcomes.set(i, send(connections, service, requests.get(i)));
                }
            }
        }
    }

    private boolean hasTime() {
        return System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted();
    }

    private PushResult send(OutboundConnections connections, String service, OutboundRequest request) {
        try {
            OutboundResponse answer = connections.sendForExcerpt(request);
            failuresInARow.remove(service);
            PushResult outcome = PushResult.of(answer);
            if (outcome == PushResult.REFUSED || outcome == PushResult.TRY_LATER) {
                lastFaults.put(service, "status " + answer.status());
            }
            return outcome;
        } catch (OutboundException e) {
            failuresInARow.merge(service, 1, Integer::sum);
            lastFaults.put(service, e.reason().name());
            return PushResult.TRY_LATER;
        }
    }
}
