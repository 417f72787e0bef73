package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real Raft servers. One was stopped for so long that the others have deleted the log entries that it needs. */
@Tag("deep-chain")
class SnapshotIT {
    private static final int BODY_BYTES = 128 * 1024;
    /** More than Ratis deletes at once, and than lie between two snapshots. */
    private static final int MISSED = 750;

    @TempDir
    Path home;

    /** The server continues with new entries. Skipped ones are not delivered; a node gets those blocks from its peers. */
    @Test
    void whoeverWasAwayLongerThanTheLogReachesBackGoesOnFromASnapshot()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        try (ThreeServers three = new ThreeServers(home)) {
            three.order("before");
            assertThat(three.upTo("before", "v3")).containsExactly("before");
            three.stop("v3");
            // a snapshot deletes whole log files only, so the entries must fill several
            for (int i = 1; i <= MISSED; i++) {
                three.order("missed " + i + " ".repeat(BODY_BYTES));
            }

            three.start("v3");
            three.order("after 1");
            List<String> heard = three.upTo("after 1", "v3");
            assertThat(heard).doesNotContain("missed 1");
            three.order("after 2");
            assertThat(three.upTo("after 2", "v3")).containsExactly("after 2");
        }
    }
}
