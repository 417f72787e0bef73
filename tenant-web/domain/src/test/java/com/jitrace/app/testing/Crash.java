package com.jitrace.app.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Ends work as a killed process does: just before or after one commit, and no later commit gets through. */
public final class Crash {
    private static volatile @Nullable Crash armed;

    private final Set<String> methods;
    private final boolean afterCommit;
    private final AtomicInteger commitsLeft;

    /**
     * @param place 0 is before the first commit, 1 after it, 2 before the second, and so on
     * @param methods whose commits count, like "DeferredCommit.commit"
     */
    public Crash(int place, Set<String> methods) {
        this.methods = methods;
        afterCommit = place % 2 == 1;
        commitsLeft = new AtomicInteger(place / 2);
    }

    public boolean hasHappened() {
        return commitsLeft.get() < 0;
    }

    /** Runs work in which it may happen, unless it has. */
    public <T> T during(Callable<T> work) throws Exception {
        arm(hasHappened() ? null : this);
        try {
            return work.call();
        } finally {
            arm(null);
        }
    }

    private static void arm(@Nullable Crash crash) {
        armed = crash;
    }

    static void commit(Connection connection) throws SQLException {
        Crash crash = armed;
        boolean dead = crash != null && crash.hasHappened();
        boolean dies = crash != null && !dead && crash.counts() && crash.commitsLeft.decrementAndGet() < 0;
        if (dead || (crash != null && dies && !crash.afterCommit)) {
            connection.rollback();
        } else {
            connection.commit();
        }
        if (dead || dies) {
            throw new SQLException("killed by the test");
        }
    }

    private boolean counts() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> methods.contains(
                        frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                                + frame.getMethodName())));
    }
}
