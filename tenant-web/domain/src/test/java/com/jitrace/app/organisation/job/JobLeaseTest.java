package com.jitrace.app.organisation.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a job counts as abandoned by its node; JobsOfTwoNodesTest has two nodes on one database. */
class JobLeaseTest {
    private static final boolean JUST_STARTED = true;
    private static final WebNode HERE = new WebNode("1".repeat(32));
    private static final WebNode THERE = new WebNode("2".repeat(32));

    private final Job job = job();

    @Test
    void aJobIsLeftOnceItsLeaseIsOver() {
        run(HERE, 100);
        assertThat(job.isLeft(THERE, !JUST_STARTED, 100, Set.of())).isFalse();
        assertThat(job.isLeft(THERE, !JUST_STARTED, 101, Set.of())).isTrue();
        assertThat(job.isLeft(HERE, !JUST_STARTED, 101, Set.of())).isTrue();
    }

    @Test
    void aJobIsLeftOnceItsNodeIsSilent() {
        run(HERE, 100);
        assertThat(job.isLeft(THERE, !JUST_STARTED, 50, Set.of(THERE.id()))).isFalse();
        assertThat(job.isLeft(THERE, !JUST_STARTED, 50, Set.of(HERE.id()))).isTrue();
    }

    @Test
    void whatANodeHeldBeforeItStartedAgainIsLeftAndOnlyThat() {
        run(HERE, 100);
        assertThat(job.isLeft(HERE, JUST_STARTED, 50, Set.of())).isTrue();
        assertThat(job.isLeft(THERE, JUST_STARTED, 50, Set.of())).isFalse();
    }

    @Test
    void whatWaitsOrIsOverIsNobodys() {
        assertThat(job.isLeft(HERE, JUST_STARTED, 1_000, Set.of())).isFalse();
        run(HERE, 100);
        job.failed("job.broken", "", 90);
        assertThat(job.isLeft(HERE, JUST_STARTED, 1_000, Set.of())).isFalse();
    }

    @Test
    void aRowIsTheSameStartUntilSomebodyStartsItAnew() {
        run(HERE, 100);
        Job earlier = job();
        earlier.started("f".repeat(32), 1);
        assertThat(job.isStartOf(earlier)).isTrue();
        job.waitsAgain();
        assertThat(job.isStartOf(earlier)).isFalse();
        run(THERE, 200);
        assertThat(job.isStartOf(earlier)).isFalse();
    }

    private void run(WebNode node, long until) {
        job.started("f".repeat(32), 1);
        job.leasedBy(node, until);
    }

    private static Job job() {
        SignedInUser who =
                new SignedInUser("a".repeat(32), "b".repeat(32), "Somebody", "Some brand", Set.of(Role.BRAND_USER));
        return new Job("c".repeat(32), who, new JobRequest("codes.order", "7F3KQ", CanonicalJson.EMPTY, 10), 1);
    }
}
