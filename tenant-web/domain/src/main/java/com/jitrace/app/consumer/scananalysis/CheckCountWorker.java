package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.background.BackgroundWorker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Counts checks of codes without delaying the answer: each one goes into a bounded queue, and one thread writes them to the brands' databases in
 * groups. When the queue is full, checks are not counted and the log says so. The counts are only indications; the record is on the chain.
 */
@ApplicationScoped
public class CheckCountWorker implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(CheckCountWorker.class.getName());
    private static final int QUEUE_MAX = 10_000;
    private static final int TOGETHER_MAX = 500;
    private static final long WAIT_MILLIS = 1_000;

    /** A transaction costs more than the checks in it, so in a rush they wait for each other. */
    private static final long GATHERING_MILLIS = 200;

    private final ConsumerCheckRecorder consumerCheckRecorder;
    private final Clock clock;
    private final RepeatedLoadFilter devices;
    private final BlockingQueue<CountedCheck> queue = new ArrayBlockingQueue<>(QUEUE_MAX);

    @Inject
    CheckCountWorker(ConsumerCheckRecorder consumerCheckRecorder, Clock clock, RandomGenerator random) {
        this.consumerCheckRecorder = consumerCheckRecorder;
        this.clock = clock;
        this.devices = new RepeatedLoadFilter(random);
    }

    /** Counts a visit, if it is a check by a person. */
    public void count(CheckedItem item, CheckVisitorData visit, CheckLocation location) {
        count(item, visit, location, false);
    }

    /** @param afterOpening whether somebody else has opened the item */
    public void count(CheckedItem item, CheckVisitorData visit, CheckLocation location, boolean afterOpening) {
        if (visit.person()) {
            long day = today();
            devices.visit(
                            day,
                            item.name(),
                            visit,
                            AreaHierarchy.known(location.region()) ? location : CheckLocation.NONE)
                    .ifPresent(addition -> offer(item, day, addition, visit, location, afterOpening));
        }
    }

    /** Counts a typed hidden code that suggests a copy, once a day for each device. */
    public void count(CheckedItem item, CheckVisitorData visit, CheckCountIncrement.HiddenCode typed) {
        count(item, visit, typed, false);
    }

    /** Counts the right hidden code of an item that somebody else has opened. */
    public void countUsedAgain(CheckedItem item, CheckVisitorData visit) {
        count(item, visit, CheckCountIncrement.HiddenCode.SECOND_CLAIM, true);
    }

    private void count(
            CheckedItem item, CheckVisitorData visit, CheckCountIncrement.HiddenCode typed, boolean afterOpening) {
        long day = today();
        if (visit.person()
                && devices.visit(day, item.name() + " " + typed, visit, CheckLocation.NONE)
                        .isPresent()) {
            offer(item, day, typed, visit, CheckLocation.NONE, afterOpening);
        }
    }

    private void offer(
            CheckedItem item,
            long day,
            CheckCountIncrement addition,
            CheckVisitorData visit,
            CheckLocation location,
            boolean afterOpening) {
        // the addition has no region if its network has named another one today
        CheckLocation counted = addition.region().isEmpty() ? CheckLocation.NONE : location;
        if (!queue.offer(new CountedCheck(
                item, day, addition, known(visit.guessedRegion()), visit.source(), counted, afterOpening))) {
            LOG.log(
                    Level.WARNING,
                    "a code check was answered but not counted: the write queue is full ({0} checks)",
                    QUEUE_MAX);
        }
    }

    private static String known(String region) {
        return AreaHierarchy.known(region) ? AreaHierarchy.fromChain(region) : "";
    }

    private long today() {
        return Duration.ofMillis(clock.millis()).toDays();
    }

    @Override
    public void start(Threads threads) {
        threads.start("checks", this::run);
    }

    /** Writes until it is interrupted; checks that are still in the queue are then not counted. */
    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (writeNext(WAIT_MILLIS) && !queue.isEmpty() && queue.size() < TOGETHER_MAX) {
                    Thread.sleep(GATHERING_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes the next group of waiting checks; false if none comes within this time. */
    public boolean writeNext(long waitMillis) throws InterruptedException {
        CountedCheck first = queue.poll(waitMillis, TimeUnit.MILLISECONDS);
        if (first == null) {
            return false;
        }
        List<CountedCheck> together = new ArrayList<>(List.of(first));
        queue.drainTo(together, TOGETHER_MAX - 1);
        together.stream()
                .collect(Collectors.groupingBy(check -> check.item().brand()))
                .forEach((brand, checks) -> {
                    try {
                        consumerCheckRecorder.store(brand, checks);
                    } catch (RuntimeException e) {
                        LOG.log(Level.WARNING, checks.size() + " checks could not be written and are not counted", e);
                    }
                });
        return true;
    }
}
