package com.jitrace.app.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Starts work that will wait for other work, so that a test knows the order in which they arrive. */
public final class WaitingThreads {
    private static final long PAUSE_NANOS = 1_000_000;

    private WaitingThreads() {}

    /** Returns when the work is parked inside this class, or has ended. */
    public static <T> CompletableFuture<T> startUntilParkedIn(Class<?> where, Supplier<T> work) {
        Thread[] thread = new Thread[1];
        CompletableFuture<T> result = CompletableFuture.supplyAsync(
                work, task -> thread[0] = Thread.ofPlatform().daemon().start(task));
        while (!result.isDone() && !isParkedIn(where, thread[0].getStackTrace())) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return result;
    }

    private static boolean isParkedIn(Class<?> where, StackTraceElement[] stack) {
        for (StackTraceElement frame : stack) {
            if (frame.getClassName().equals(where.getName())) {
                return stack[0].getMethodName().equals("park");
            }
        }
        return false;
    }
}
