package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the projection until it is interrupted: one thread looks for new blocks, others bring the read models that they concern up to them. */
@ApplicationScoped
public class ProjectionLoop implements BackgroundWorker {
    /** Number of read models that follow at a time. */
    private static final int FOLLOWERS = 3;

    private static final Logger LOG = Logger.getLogger(ProjectionLoop.class.getName());
    private static final long WAIT_MILLIS = 1_000;

    private final ChainGateway chain;
    private final Projector projector;

    @Inject
    ProjectionLoop(ChainGateway chain, Projector projector) {
        this.chain = chain;
        this.projector = projector;
    }

    @Override
    public void start(Threads threads) {
        threads.start("projection", this::watch);
        threads.start("follower", FOLLOWERS, this::follow);
    }

    /** Runs until the thread is interrupted. */
    private void watch() {
        long reached = -1;
        while (!Thread.currentThread().isInterrupted()) {
            long head = chain.head().height();
            try {
                if (head > reached) {
                    projector.announce();
                    reached = head;
                }
                projector.catchUp();
                chain.awaitBlockAfter(reached, WAIT_MILLIS);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "updating the read models after block " + reached + " failed; will retry", e);
                pause();
            }
        }
    }

    /** Runs until the thread is interrupted; call it from {@link #FOLLOWERS} threads. */
    private void follow() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                projector.followNext(WAIT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause() {
        try {
            chain.awaitBlockAfter(Long.MAX_VALUE - 1, WAIT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
