package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;

/** The heartbeat of a web node with a clock of the test's choice. */
public final class TestHeartbeats {
    private TestHeartbeats() {}

    public static HeartbeatWorker of(WebNode node, Clock clock) {
        TestApplication application = TestApplication.running();
        return new HeartbeatWorker(
                application.the(Databases.class), application.the(HeartbeatRepository.class), node, clock);
    }

    /** Another node gives its last sign of life, and the application's node watches until its leases of long work are over. */
    public static void watchDie(WebNode other) {
        TestApplication application = TestApplication.running();
        of(other, application.clock()).beat();
        for (long second = 0; second <= HeartbeatWorker.SILENCE_FOR_LONG_WORK.toSeconds(); second++) {
            application.clock().move(Duration.ofSeconds(1));
            application.the(HeartbeatWorker.class).beat();
        }
    }

    public static void beat(HeartbeatWorker... nodes) {
        Stream.of(nodes).forEach(HeartbeatWorker::beat);
    }
}
