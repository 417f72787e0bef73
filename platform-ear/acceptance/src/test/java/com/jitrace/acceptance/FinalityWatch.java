package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.launcher.process.DeadlinePoller;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Times sales from their first sending until they are final. It follows one sale at a time, and then the first that was accepted meanwhile. An
 * organisation's records become final in order, so no pause escapes it.
 */
final class FinalityWatch implements Tills.Listener, AutoCloseable {
    private static final int ASK_EACH_MILLIS = 50;

    private record Sale(String phase, long submission, long sentNanos) {}

    private final Client seller;
    private final Map<String, Long> longestMillis = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> asking;
    private volatile String phase = "start";
    private Optional<Sale> followed = Optional.empty();
    private Optional<Sale> next = Optional.empty();

    FinalityWatch(Client seller) {
        this.seller = seller;
        this.asking = timer.scheduleWithFixedDelay(this::ask, 0, ASK_EACH_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The sales that are accepted from now on belong to this phase. */
    void begin(String name) {
        phase = name;
    }

    @Override
    public synchronized void accepted(long submission, long sentNanos) {
        Sale sale = new Sale(phase, submission, sentNanos);
        next = next.filter(one -> one.sentNanos() - sentNanos < 0).or(() -> Optional.of(sale));
    }

    /** It holds no lock while it asks, which would hold up the tills. */
    private void ask() {
        if (follow().filter(this::isFinal).isPresent()) {
            synchronized (this) {
                followed = Optional.empty();
            }
        }
    }

    private synchronized Optional<Sale> follow() {
        if (followed.isEmpty()) {
            followed = next;
            next = Optional.empty();
        }
        return followed;
    }

    private boolean isFinal(Sale sale) {
        String state = seller.get("/api/v1/submissions/" + sale.submission())
                .asJsonObject()
                .getString("state");
        assertThat(state).as(sale.toString()).isNotEqualTo("REFUSED");
        longestMillis.merge(
                sale.phase(),
                Duration.ofNanos(System.nanoTime() - sale.sentNanos()).toMillis(),
                Math::max);
        return state.equals("FINAL");
    }

    private synchronized boolean isIdle() {
        return followed.isEmpty() && next.isEmpty();
    }

    /** The longest time of a sale of this phase. Call it when no more are sent. */
    long longestMillis(String phase) {
        boolean ended = DeadlinePoller.await(Duration.ofMinutes(6), () -> asking.isDone() || isIdle());
        if (asking.isDone()) {
            throw new AssertionError("a sale could not be followed", asking.exceptionNow());
        }
        assertThat(ended).as("the last sale is final").isTrue();
        return Objects.requireNonNull(longestMillis.get(phase), () -> "no sale in the phase " + phase);
    }

    @Override
    public void close() {
        asking.cancel(false);
        timer.close();
    }
}
