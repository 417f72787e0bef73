package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real Raft servers. One was removed from the group, asks for votes and is shut down by Raft; then it is added again. */
@Tag("deep-chain")
class ReturnIT {
    @TempDir
    Path home;

    @Test
    void whoeverIsTakenInAgainHearsWhatIsOrdered() throws Exception {
        try (ThreeServers three = new ThreeServers(home)) {
            three.order("before");
            String away = ThreeServers.NAMES.stream()
                    .filter(name -> !three.one(name).leads())
                    .findFirst()
                    .orElseThrow();
            assertThat(three.upTo("before", away)).containsExactly("before");
            Set<String> others = new TreeSet<>(ThreeServers.NAMES);
            others.remove(away);
            three.until(away + " is ended", () -> {
                three.leader().members(others, List.copyOf(others));
                return three.one(away).hasEnded();
            });
            three.order("missed");

            three.until(away + " hears again", () -> {
                three.one(away).takePart();
                three.leader().members(Set.copyOf(ThreeServers.NAMES), ThreeServers.NAMES);
                three.order("after");
                return three.heard(away).contains("after");
            });
        }
    }
}
