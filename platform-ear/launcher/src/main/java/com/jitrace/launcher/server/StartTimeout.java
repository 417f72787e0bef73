package com.jitrace.launcher.server;

import com.jitrace.launcher.process.DeadlinePoller;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Waits for a starting server. Fetching a long chain can take very long, so the timeout restarts whenever the server reports progress. */
final class StartTimeout {
    private static final Pattern PROGRESS = Pattern.compile(
            "(?:catching up|finishing the restore|replacing the key|migrating): (?:block|organisation) (\\d+) of \\d+");
    private static final Duration LOOKS_EVERY = Duration.ofSeconds(5);

    private final Consumer<String> say;
    private final Duration looksEvery;
    private String block = "";

    StartTimeout(Consumer<String> say) {
        this(say, LOOKS_EVERY);
    }

    StartTimeout(Consumer<String> say, Duration looksEvery) {
        this.say = say;
        this.looksEvery = looksEvery;
    }

    /**
     * Returns true as soon as the condition holds, false if the time is over or the thread is interrupted.
     *
     * @param report the server's log or its answer on health
     */
    boolean await(Duration longest, Supplier<String> report, BooleanSupplier condition) {
        long end = System.nanoTime() + longest.toNanos();
        while (!DeadlinePoller.await(looksEvery, condition)) {
            if (Thread.currentThread().isInterrupted()) {
                return false;
            }
            if (advanced(report.get())) {
                end = System.nanoTime() + longest.toNanos();
            } else if (System.nanoTime() - end >= 0) {
                return false;
            }
        }
        return true;
    }

    private boolean advanced(String report) {
        Optional<MatchResult> news = PROGRESS.matcher(report)
                .results()
                .reduce((earlier, later) -> later)
                .filter(last -> !last.group(1).equals(block));
        news.ifPresent(last -> {
            block = last.group(1);
            say.accept(last.group());
        });
        return news.isPresent();
    }
}
