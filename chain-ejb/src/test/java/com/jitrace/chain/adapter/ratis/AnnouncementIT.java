package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without announcements everything would still work, but each block would wait for a heartbeat. */
@Tag("deep-chain")
class AnnouncementIT {
    @Test
    void followersAreToldOfABodyAndGetItOrderedToo(@TempDir Path home) throws Exception {
        try (ThreeServers three = new ThreeServers(home)) {
            three.order("body");
            three.until("both followers are told", () -> three.announced.size() >= 2);
            assertThat(three.announced.values()).containsOnly("body");
            for (String name : ThreeServers.NAMES) {
                assertThat(three.upTo("body", name)).containsExactly("body");
            }
        }
    }
}
