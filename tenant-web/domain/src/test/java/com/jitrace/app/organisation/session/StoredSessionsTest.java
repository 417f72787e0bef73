package com.jitrace.app.organisation.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoredSessionsTest {
    private final TestApplication application = TestApplication.running();
    private final KeptSessions sessions = application.the(KeptSessions.class);

    @Test
    void aSessionIsFoundWhileItIsUsed() {
        String name = "1".repeat(64);
        KeptSessions.Kept begun =
                new KeptSessions.Kept("a".repeat(32), 2, application.clock().millis());
        sessions.keep(name, begun);
        application.clock().move(KeptSessions.IDLE_MAX.minus(Duration.ofSeconds(1)));
        assertThat(sessions.find(name)).contains(begun);
        assertThat(sessions.seen(name)).isTrue();
        application.clock().move(KeptSessions.IDLE_MAX);
        assertThat(sessions.find(name)).contains(begun);
        application.clock().move(Duration.ofSeconds(1));
        assertThat(sessions.find(name)).isEmpty();
        sessions.end(name);
        assertThat(sessions.seen(name)).isFalse();
    }
}
