package com.jitrace.app.organisation.background;

/**
 * A bean that works on threads of its own. The application starts every such bean once its control database is migrated and its node has caught up.
 * Workers pass work to each other through queues and tables, so none may rely on another one having started.
 */
public interface BackgroundWorker {
    /** Starts threads of the server, and interrupts them when the application stops. */
    interface Threads {
        /** @param name of the thread, without the application's prefix */
        void start(String name, Runnable work);

        /** Runs the same work on several threads, whose names are numbered from 1. */
        default void start(String name, int count, Runnable work) {
            for (int number = 1; number <= count; number++) {
                start(name + "-" + number, work);
            }
        }
    }

    /** Starts the worker's threads and returns; their work must end when they are interrupted. */
    void start(Threads threads);

    /** Called after the last request was answered, and before any thread is interrupted. */
    default void stop() {}
}
