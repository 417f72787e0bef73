package com.jitrace.app.organisation.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DatabaseSessionStoreTest {
    private final TestApplication application = TestApplication.running();
    private final UserSessionStore sessions = application.the(UserSessionStore.class);

    @Test
    void aSessionIsFoundWhileItIsUsed() {
        String name = "1".repeat(64);
        UserSessionStore.Kept begun =
                new UserSessionStore.Kept("a".repeat(32), 2, application.clock().millis());
        sessions.keep(name, begun);
        application.clock().move(UserSessionStore.IDLE_MAX.minus(Duration.ofSeconds(1)));
        assertThat(sessions.find(name)).contains(begun);
        assertThat(sessions.seen(name)).isTrue();
        application.clock().move(UserSessionStore.IDLE_MAX);
        assertThat(sessions.find(name)).contains(begun);
        application.clock().move(Duration.ofSeconds(1));
        assertThat(sessions.find(name)).isEmpty();
        sessions.end(name);
        assertThat(sessions.seen(name)).isFalse();
    }
}
