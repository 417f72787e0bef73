package com.jitrace.app.web.monitoring;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.inject.Singleton;
import java.util.concurrent.TimeUnit;

/** Counts the requests that are being answered. A stop of the application waits for them, and refuses new ones. */
@Singleton
public class RequestsInFlight implements MetricSource {
    private static final long FINISH_MILLIS_MAX = 10_000;

    /** Enough for a connection that was just accepted to bring its request, and for the last answer to leave. */
    private static final long QUIET_MILLIS = 250;

    private volatile boolean draining;
    private long answered;
    private int count;
    private boolean stopping;

    /** False if the application stops. Otherwise call {@link #leave} after the answer. */
    synchronized boolean enter() {
        if (!stopping) {
            count++;
        }
        return !stopping;
    }

    synchronized void leave() {
        count--;
        answered++;
        notifyAll();
    }

    boolean isDraining() {
        return draining;
    }

    /** Call it when the port takes no new connections. Returns when the open ones have been quiet for a moment, or after ten seconds. */
    public synchronized void drain() {
        draining = true;
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FINISH_MILLIS_MAX);
        try {
            long before = -1;
            while ((count > 0 || answered > before) && until - System.nanoTime() > 0) {
                before = answered;
                wait(QUIET_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Refuses new requests from now on, and returns when the others are answered, or after ten seconds. */
    public synchronized void finish() {
        stopping = true;
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FINISH_MILLIS_MAX);
        try {
            for (long left = FINISH_MILLIS_MAX; count > 0 && left > 0; ) {
                wait(left);
                left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized int count() {
        return count;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        GaugeWithCallback.builder()
                .name("jitrace_http_requests_in_flight")
                .help("Requests that are being answered")
                .callback(gauge -> gauge.call(count()))
                .register(registry);
    }
}
