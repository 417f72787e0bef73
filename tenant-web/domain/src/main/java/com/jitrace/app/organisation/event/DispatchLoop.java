package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.BackgroundWorker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Delivers events until it is interrupted. Each of its threads runs it once. */
@ApplicationScoped
public class DispatchLoop implements BackgroundWorker {
    /** More than one, so that a database that fails slowly does not hold up all others. */
    private static final int THREADS = 2;

    private static final Duration WAIT = Duration.ofMinutes(1);

    private final Dispatcher dispatcher;

    @Inject
    DispatchLoop(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    @Override
    public void start(Threads threads) {
        threads.start("events", THREADS, this::run);
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                dispatcher.deliverNext(WAIT.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
