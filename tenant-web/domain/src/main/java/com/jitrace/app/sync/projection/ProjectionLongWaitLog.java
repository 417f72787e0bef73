package com.jitrace.app.sync.projection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Names in the log a step of the projection that takes long, with the place at which its thread stands. */
final class ProjectionLongWaitLog {
    private static final Logger LOG = Logger.getLogger(ProjectionLongWaitLog.class.getName());
    private static final Duration LONG = Duration.ofSeconds(5);
    private static final Duration REPEAT = Duration.ofSeconds(30);
    private static final int FRAMES_MAX = 60;

    private record Step(String name, long since, long logAt) {}

    private final Map<Thread, Step> running = new ConcurrentHashMap<>();

    void during(String name, Runnable step) {
        long now = System.nanoTime();
        running.put(Thread.currentThread(), new Step(name, now, now + LONG.toNanos()));
        try {
            step.run();
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    /** Each thread of the projection calls it between its steps, so that they watch each other. */
    void check() {
        overdue(System.nanoTime()).forEach(LOG::info);
    }

    List<String> overdue(long now) {
        List<String> lines = new ArrayList<>();
        running.forEach((thread, step) -> {
            if (now - step.logAt() >= 0
                    && running.replace(thread, step, new Step(step.name(), step.since(), now + REPEAT.toNanos()))) {
                lines.add("the projection has been " + step.name() + " for "
                        + Duration.ofNanos(now - step.since()).toSeconds() + " s; it waits for "
                        + Stream.of(thread.getStackTrace()).limit(FRAMES_MAX).toList());
            }
        });
        return lines;
    }
}
