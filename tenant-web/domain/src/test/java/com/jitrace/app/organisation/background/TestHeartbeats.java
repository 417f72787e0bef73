package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import java.time.Clock;
import java.util.stream.Stream;

/** The heartbeat of a web node with a clock of the test's choice. */
public final class TestHeartbeats {
    private TestHeartbeats() {}

    public static HeartbeatWorker of(WebNode node, Clock clock) {
        TestApplication application = TestApplication.running();
        return new HeartbeatWorker(
                application.the(Databases.class), application.the(HeartbeatRepository.class), node, clock);
    }

    public static void beat(HeartbeatWorker... nodes) {
        Stream.of(nodes).forEach(HeartbeatWorker::beat);
    }
}
