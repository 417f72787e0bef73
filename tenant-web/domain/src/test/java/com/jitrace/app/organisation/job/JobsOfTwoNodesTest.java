package com.jitrace.app.organisation.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.ManualClock;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.CanonicalJson;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two web nodes run the jobs of one organisation in one database. */
class JobsOfTwoNodesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final SignedInUser SOMEBODY =
            new SignedInUser("b".repeat(32), ORGANISATION.value(), "Somebody", "Some brand", Set.of(Role.BRAND_USER));
    private static final JobResult.Finished DONE = new JobResult.Finished(Optional.empty(), "");
    private static final int JOBS = 200;
    private static final int THREADS_OF_A_NODE = 4;
    private static final Duration A_SECOND = Duration.ofSeconds(1);

    private final ManualClock clock = new ManualClock();
    private final JobStateRecorder one = node("1");
    private final JobStateRecorder two = node("2");

    @BeforeEach
    void nothingWaits() {
        TestSessions.inTransaction(
                ORGANISATION,
                session -> session.createMutationQuery("delete from Job j").executeUpdate());
    }

    @Test
    void everyJobIsStartedByOneOfThemAndOnce() throws Exception {
        for (int i = 0; i < JOBS; i++) {
            order();
        }
        Map<String, AtomicInteger> runs = new ConcurrentHashMap<>();
        AtomicInteger byOne = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(2 * THREADS_OF_A_NODE);
        List<Future<?>> working = new ArrayList<>();
        for (int i = 0; i < THREADS_OF_A_NODE; i++) {
            working.add(threads.submit(() -> work(one, runs, byOne)));
            working.add(threads.submit(() -> work(two, runs, new AtomicInteger())));
        }
        for (Future<?> each : working) {
            each.get();
        }
        threads.shutdown();
        assertThat(runs).hasSize(JOBS);
        assertThat(runs.values()).isNotEmpty().allMatch(count -> count.get() == 1);
        assertThat(byOne.get()).isBetween(1, JOBS - 1);
        long doneOnce = TestSessions.inTransaction(
                ORGANISATION,
                session -> session.createQuery(
                                "select count(j) from Job j where j.state = :done and j.starts = 1", Long.class)
                        .setParameter("done", Job.State.DONE)
                        .getSingleResult());
        assertThat(doneOnce).isEqualTo(JOBS);
        System.out.println("two nodes, " + THREADS_OF_A_NODE + " threads each, " + JOBS + " jobs: each started once, "
                + byOne + " by the one and " + (JOBS - byOne.get()) + " by the other");
    }

    private static void work(JobStateRecorder node, Map<String, AtomicInteger> runs, AtomicInteger own) {
        while (node.resume(ORGANISATION, false)) {
            node.take(ORGANISATION).ifPresent(job -> {
                runs.computeIfAbsent(job.id(), id -> new AtomicInteger()).incrementAndGet();
                own.incrementAndGet();
                assertThat(node.progress(ORGANISATION, job, 1, 1)).isTrue();
                assertThat(node.finish(ORGANISATION, job, DONE)).isTrue();
            });
        }
    }

    @Test
    void theJobOfANodeThatFellSilentIsTakenOverAndThatNodeWritesNothingMore() {
        order();
        Job lost = one.take(ORGANISATION).orElseThrow();
        assertThat(two.resume(ORGANISATION, false)).isFalse();
        clock.move(WorkKind.JOBS.lease().plus(A_SECOND));
        assertThat(two.resume(ORGANISATION, false)).isTrue();
        Job taken = two.take(ORGANISATION).orElseThrow();
        assertThat(taken.id()).isEqualTo(lost.id());
        assertThat(one.progress(ORGANISATION, lost, 1, 1)).isFalse();
        assertThat(one.finish(ORGANISATION, lost, DONE)).isFalse();
        assertThat(one.fail(ORGANISATION, lost, "job.broken", "")).isFalse();
        assertThat(one.cancel(ORGANISATION, lost)).isFalse();
        assertThat(stored(taken).state()).isEqualTo(Job.State.RUNNING);
        assertThat(two.finish(ORGANISATION, taken, DONE)).isTrue();
        assertThat(stored(taken).state()).isEqualTo(Job.State.DONE);
        assertThat(stored(taken).starts()).isEqualTo(2);
    }

    @Test
    void aNodeThatTellsItsProgressKeepsItsJobHoweverLongItTakes() {
        order();
        Job job = one.take(ORGANISATION).orElseThrow();
        for (int step = 1; step < 5; step++) {
            clock.move(WorkKind.JOBS.lease().minus(A_SECOND));
            assertThat(one.progress(ORGANISATION, job, step, 5)).isTrue();
            assertThat(two.resume(ORGANISATION, false)).isFalse();
            assertThat(two.take(ORGANISATION)).isEmpty();
        }
        assertThat(one.finish(ORGANISATION, job, DONE)).isTrue();
    }

    @Test
    void aNodeThatStartsAgainGoesOnAtOnceAndTakesNothingFromTheOther() {
        order();
        assertThat(one.take(ORGANISATION)).isPresent();
        assertThat(two.resume(ORGANISATION, true)).isFalse();
        assertThat(node("1").resume(ORGANISATION, true)).isTrue();
    }

    private JobStateRecorder node(String digit) {
        return new JobStateRecorder(
                DATABASES,
                clock,
                new WebNode(digit.repeat(32)),
                APPLICATION.the(JobFinisher.class),
                APPLICATION.the(IdGenerator.class),
                APPLICATION.the(JobRepository.class),
                APPLICATION.the(HeartbeatWorker.class));
    }

    private void order() {
        TestSessions.inTransaction(ORGANISATION, session -> {
            session.persist(new Job(
                    OrganisationId.random(new SecureRandom()).value(),
                    SOMEBODY,
                    new JobRequest("codes.export", "something", CanonicalJson.EMPTY, 1),
                    clock.millis()));
            return true;
        });
    }

    private static Job stored(Job job) {
        return TestSessions.inTransaction(ORGANISATION, session -> session.find(Job.class, job.id()));
    }
}
