package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The batches of one outbox that wait for another organisation's database, and those that depend on them. It is not stored: after a restart, or on
 * another node, the same rows are parked again in their order.
 */
final class ParkedOutboxBatches {
    /** Each round names the parked rows in its query. Beyond this number all later batches wait. */
    static final int BATCHES_MAX = 5_000;

    /** Each occupies a thread and a connection. */
    private static final int HANGING_DELIVERIES_MAX = 4;

    /** Whose databases a batch needs: perhaps the brand's, and those of the parties that it ships to. */
    record Destination(OrganisationId brand, Set<String> addressees) {}

    /** One for each destination: the others wait for its success. */
    private final Map<Destination, CrossDatabaseCopyAttempt> deliveries = new HashMap<>();

    private final Map<Long, Long> openSinceByRow = new HashMap<>();
    private final Set<String> deliveredBatches = new HashSet<>();
    private StatementSubjects footprint;

    private final ItemQueries itemQueries;
    private final UnitRepository unitRepository;

    ParkedOutboxBatches(ItemQueries itemQueries, UnitRepository unitRepository) {
        this.itemQueries = itemQueries;
        this.unitRepository = unitRepository;
        this.footprint = new StatementSubjects(itemQueries, unitRepository);
    }

    /** Starts the retries that are due. After a success it releases all batches, which are then judged again in their order. */
    synchronized void retry(Executor threads) {
        deliveries.values().stream()
                .filter(CrossDatabaseCopyAttempt::isDue)
                .min(Comparator.comparingLong(CrossDatabaseCopyAttempt::retryAt))
                .filter(due -> hasFreeThread())
                .ifPresent(due -> due.start(threads));
        List<CrossDatabaseCopyAttempt> done = deliveries.values().stream()
                .filter(CrossDatabaseCopyAttempt::isDone)
                .toList();
        if (deliveries.values().removeIf(CrossDatabaseCopyAttempt::wasTooEarly) || !done.isEmpty()) {
            deliveries.values().removeAll(done);
            done.forEach(delivery -> deliveredBatches.add(delivery.batchId()));
            openSinceByRow.clear();
            footprint = new StatementSubjects(itemQueries, unitRepository);
        }
    }

    /** True when the data have arrived. Otherwise the caller must park the batch. */
    boolean deliver(Destination destination, CrossDatabaseCopyAttempt delivery, Executor threads) {
        synchronized (this) {
            if (deliveredBatches.remove(delivery.batchId())) {
                return true;
            }
            if (deliveries.putIfAbsent(destination, delivery) != null || !hasFreeThread()) {
                return false;
            }
        }
        delivery.start(threads);
        boolean delivered = delivery.succeedsSoon();
        if (delivered) {
            forget(destination);
        }
        return delivered;
    }

    private synchronized void forget(Destination destination) {
        deliveries.remove(destination);
    }

    private boolean hasFreeThread() {
        return deliveries.values().stream()
                        .filter(CrossDatabaseCopyAttempt::isRunning)
                        .count()
                < HANGING_DELIVERIES_MAX;
    }

    /** The footprint is read only if batches are parked. */
    boolean holdUp(Supplier<StatementSubjects> later) {
        return count() > 0 && holdUp(later.get());
    }

    private synchronized boolean holdUp(StatementSubjects later) {
        return later.dependsOn(footprint);
    }

    /** False when no more can be parked. */
    synchronized boolean park(OutboxRepository.Head batch, StatementSubjects ofBatch) {
        if (count() >= BATCHES_MAX) {
            return false;
        }
        openSinceByRow.put(batch.id(), batch.openSince());
        footprint.include(ofBatch);
        return true;
    }

    synchronized int count() {
        return openSinceByRow.size();
    }

    /** When each parked batch was accepted, by its first row. */
    synchronized Map<Long, Long> openSinceByRow() {
        return Map.copyOf(openSinceByRow);
    }
}
