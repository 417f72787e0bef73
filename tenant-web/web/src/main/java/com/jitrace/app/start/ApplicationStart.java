package com.jitrace.app.start;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.web.monitoring.RequestsInFlight;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts the application: prepares the node, then starts every {@link BackgroundWorker}. Stops them after the last request. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class ApplicationStart {
    private static final long STOP_MILLIS_MAX = 10_000;

    @Resource
    private ManagedThreadFactory threads;

    @Inject
    private NodeStartup nodeStartup;

    @Inject
    private Instance<BackgroundWorker> workers;

    @Inject
    private RequestsInFlight requests;

    @Inject
    private StartupState startupState;

    private final List<BackgroundWorker> working = new ArrayList<>();
    private final List<Thread> running = new ArrayList<>();

    @PostConstruct
    void start() {
        nodeStartup.prepare();
        for (BackgroundWorker worker : workers) {
            worker.start(this::run);
            working.add(worker);
        }
        startupState.complete();
    }

    private void run(String name, Runnable loop) {
        Thread thread = threads.newThread(loop);
        thread.setName("jitrace-" + name);
        thread.start();
        running.add(thread);
    }

    @PreDestroy
    void stop() {
        requests.finish();
        working.forEach(BackgroundWorker::stop);
        running.forEach(Thread::interrupt);
        // one limit for all, because an interrupt does not end a thread's wait for another server
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_MILLIS_MAX);
        for (Thread thread : running) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
