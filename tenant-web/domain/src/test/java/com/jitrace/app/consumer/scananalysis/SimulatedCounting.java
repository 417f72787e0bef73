package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.CheckLocation;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.SplittableRandom;

/** The product's counting on a day of the past, without moving the clock that other tests share. */
public final class SimulatedCounting {

    private final CheckCountWorker checkCountWorker;

    public SimulatedCounting(ConsumerCheckRecorder consumerCheckRecorder, long epochDay) {
        Clock clock = Clock.fixed(Instant.EPOCH.plus(Duration.ofDays(epochDay)), ZoneOffset.UTC);
        checkCountWorker = new CheckCountWorker(consumerCheckRecorder, clock, new SplittableRandom(epochDay));
    }

    public void count(CheckedItem item, CheckVisitorData visit, CheckLocation location) {
        checkCountWorker.count(item, visit, location);
    }

    /** Stores all that was counted. */
    public void write() throws InterruptedException {
        while (checkCountWorker.writeNext(0)) {
            // the next group
        }
    }
}
