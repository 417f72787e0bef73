package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.Platform;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * One product with demo data for the test classes of this process, because a start takes longer than most of them. It stops after the last test;
 * JUnit finds this class as a service.
 */
public final class SharedDemo implements TestExecutionListener {
    private static @Nullable Platform running;
    private static Map<String, String> startedWith = Map.of();

    public static Platform platform() throws IOException {
        return platform(Map.of());
    }

    /** @param more further settings; all classes of a process must name the same */
    public static synchronized Platform platform(Map<String, String> more) throws IOException {
        if (running == null) {
            Map<String, String> settings = new HashMap<>(more);
            settings.put("JITRACE_DEMO", "true");
            running = Running.start(Running.newHome("shared"), settings);
            startedWith = more;
        }
        assertThat(more).as("settings of the shared product").isEqualTo(startedWith);
        return running;
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        stop();
    }

    private static synchronized void stop() {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
