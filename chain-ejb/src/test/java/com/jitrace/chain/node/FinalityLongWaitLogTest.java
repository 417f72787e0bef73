package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each wait between a submission and its certificate is named in the log. */
class FinalityLongWaitLogTest extends Cluster {
    private final Logger log = Logger.getLogger(FinalityLongWaitLog.class.getName());
    private final List<String> lines = new ArrayList<>();
    private final Thread own = Thread.currentThread();
    private final Handler reader = new Handler() {
        @Override
        public void publish(LogRecord line) {
            if (Thread.currentThread().equals(own)) {
                lines.add(line.getMessage());
            }
        }

        @Override
        public void flush() {
            // nothing is buffered
        }

        @Override
        public void close() {
            // nothing to release
        }
    };

    @BeforeEach
    void theChainRuns() throws InterruptedException {
        turns(5);
        log.addHandler(reader);
    }

    @AfterEach
    void stopReading() {
        log.removeHandler(reader);
    }

    private void assertWaitsFor(String cause) throws InterruptedException {
        turns(45);
        assertThat(lines).isEmpty();
        turns(200);
        assertThat(lines)
                .containsOnlyOnce(
                        "v1: block 2 is not final after 5 s; it waits for " + cause + " (batches in the pool: 1)");
    }

    @Test
    void aChainThatMovesOrIsIdleLogsNothing() throws InterruptedException {
        submitted("v2", "brand");
        turns(700);
        assertThat(lines).isEmpty();
    }

    @Test
    void aLeaderThatProposesNothing() throws InterruptedException {
        leader = "v2";
        member("v2").node = Optional.empty();
        submitted("v1", "brand");
        assertWaitsFor("the leader v2 to take it from the pool and propose it");
    }

    @Test
    void anOrderingThatDeliversNothing() throws InterruptedException {
        withoutOrdering.addAll(List.of("v1", "v2", "v3", "v4"));
        submitted("v1", "brand");
        assertWaitsFor("Raft to order the proposal of v1");
    }

    @Test
    void validatorsThatDidNotGetTheBlock() throws InterruptedException {
        withoutOrdering.addAll(List.of("v3", "v4"));
        submitted("v1", "brand");
        assertWaitsFor("3 validators to confirm that they got the block; these have not: v3, v4");
    }

    @Test
    void validatorsThatDoNotVote() throws InterruptedException {
        withoutOrdering.addAll(List.of("v3", "v4"));
        submitted("v1", "brand");
        turns(1);
        confirm("v1", "v3");
        assertWaitsFor("3 votes; none has come from v2, v3, v4");
    }
}
