package com.jitrace.app.start;

import jakarta.inject.Singleton;

/**
 * Whether {@link ApplicationStart} is through. The server answers health checks before that, and a check that reached for the chain then would
 * deadlock with the start.
 */
@Singleton
public class StartupState {
    private volatile boolean done;

    void complete() {
        done = true;
    }

    boolean done() {
        return done;
    }
}
