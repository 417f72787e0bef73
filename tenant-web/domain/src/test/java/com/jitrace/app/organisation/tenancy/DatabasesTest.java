package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transaction works in the database of one organisation, which cannot be changed before its end. */
@Tag("mysql")
class DatabasesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId ONE =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final OrganisationId OTHER =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private final Databases databases = APPLICATION.the(Databases.class);
    private final List<String> happened = new ArrayList<>();

    @Test
    void insideATransactionNoOtherOrganisationCanBeOpenedAndWhatWasWrittenIsTakenBack() {
        assertThatThrownBy(() -> TestSessions.inTransaction(ONE, session -> {
                    write(session, 7);
                    return databases.inTransaction(OTHER, () -> happened.add("reached"));
                }))
                .hasMessageContaining("one database per transaction");
        assertThat(happened).isEmpty();
        assertThat(read(ONE)).isNotEqualTo(7);
    }

    @Test
    void norTheControlDatabaseNorTheSameOrganisationAgain() {
        assertThatThrownBy(() -> databases.inTransaction(
                        ONE, () -> databases.inControlTransaction(() -> happened.add("reached"))))
                .hasMessageContaining("one database per transaction");
        assertThatThrownBy(() -> databases.inControlTransaction(
                        () -> databases.inTransaction(ONE, () -> happened.add("reached"))))
                .hasMessageContaining("one database per transaction");
        assertThatThrownBy(() ->
                        databases.inTransaction(ONE, () -> databases.inTransaction(ONE, () -> happened.add("reached"))))
                .hasMessageContaining("one database per transaction");
        assertThat(happened).isEmpty();
    }

    @Test
    void afterATransactionTheNextMayBeAnotherOrganisations() {
        TestSessions.inTransaction(ONE, session -> write(session, 1));
        TestSessions.inTransaction(OTHER, session -> write(session, 2));
        assertThat(read(ONE)).isEqualTo(1);
        assertThat(read(OTHER)).isEqualTo(2);
    }

    @Test
    void theWallKeepsAQueryForAnotherOrganisationOutside() {
        assertThatThrownBy(() -> TestSessions.inTransaction(
                        ONE,
                        session -> session.createNativeQuery(
                                        "SELECT lease_until FROM " + OTHER.databaseName() + ".outbox_lease", Long.class)
                                .getSingleResult()))
                .hasStackTraceContaining("denied");
    }

    @Test
    void whatWaitsForTheCommitIsDoneAfterItAndNeverAfterARollback() {
        TestSessions.inTransaction(ONE, session -> {
            databases.afterCommit(() -> happened.add("committed " + read(ONE)));
            return write(session, 3);
        });
        assertThatThrownBy(() -> databases.inTransaction(ONE, () -> {
                    databases.afterCommit(() -> happened.add("never"));
                    throw new IllegalStateException("changed its mind");
                }))
                .hasMessage("changed its mind");
        assertThat(happened).containsExactly("committed 3");
        assertThatThrownBy(() -> databases.afterCommit(() -> happened.add("never")))
                .hasMessageContaining("no transaction");
    }

    /** Each of two transactions waits for what the other one has locked; the server undoes one of them. */
    @Test
    void aTransactionThatWasUndoneBecauseOfADeadlockIsRepeatedAndItsActionsHappenOnce() throws Exception {
        for (int row : List.of(1, 2)) {
            TestSessions.inTransaction(
                    ONE,
                    session -> session.createNativeMutationQuery(
                                    "INSERT IGNORE INTO opening (commitment, salt, content, created_at)"
                                            + " VALUES (:name, '', '', 0)")
                            .setParameter("name", name(row))
                            .executeUpdate());
        }
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger actions = new AtomicInteger();
        CyclicBarrier bothHoldOne = new CyclicBarrier(2);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<Boolean>> both = new ArrayList<>();
            for (int first : List.of(1, 2)) {
                both.add(threads.submit(() -> TestSessions.inTransaction(ONE, session -> {
                    databases.afterCommit(actions::incrementAndGet);
                    count(session, first);
                    if (runs.incrementAndGet() <= 2) {
                        await(bothHoldOne);
                    }
                    return count(session, 3 - first);
                })));
            }
            for (Future<Boolean> one : both) {
                assertThat(one.get()).isTrue();
            }
        }
        assertThat(runs).hasValue(3);
        assertThat(actions).hasValue(2);
        assertThat(counted(1)).isEqualTo(2);
        assertThat(counted(2)).isEqualTo(2);
    }

    /** MariaDB 11.8 refuses to lock a row that changed after the transaction's first look; other servers give its newest version. */
    @Test
    void whoLocksARowThatChangedSinceItsFirstLookReadsTheNewestVersion() {
        TestSessions.inTransaction(ONE, session -> write(session, 10));
        AtomicInteger runs = new AtomicInteger();
        TestSessions.inTransaction(ONE, session -> {
            session.createNativeQuery("SELECT lease_until FROM outbox_lease", Long.class)
                    .getSingleResult();
            if (runs.incrementAndGet() == 1) {
                CompletableFuture.supplyAsync(() -> TestSessions.inTransaction(ONE, other -> write(other, 20)))
                        .join();
            }
            long newest = session.createNativeQuery("SELECT lease_until FROM outbox_lease FOR UPDATE", Long.class)
                    .getSingleResult();
            return write(session, newest + 1);
        });
        assertThat(read(ONE)).isEqualTo(21);
    }

    @Test
    void anErrorThatIsNoLostRaceIsNotRepeated() {
        AtomicInteger runs = new AtomicInteger();
        assertThatThrownBy(() -> TestSessions.inTransaction(ONE, session -> {
                    runs.incrementAndGet();
                    return session.createNativeMutationQuery("INSERT INTO outbox_lease (id) VALUES (1)")
                            .executeUpdate();
                }))
                .hasStackTraceContaining("Duplicate");
        assertThat(runs).hasValue(1);
    }

    private static String name(int row) {
        return String.valueOf(row).repeat(64);
    }

    private static boolean count(Session session, int row) {
        return session.createNativeMutationQuery(
                                "UPDATE opening SET created_at = created_at + 1 WHERE commitment = :name")
                        .setParameter("name", name(row))
                        .executeUpdate()
                == 1;
    }

    private long counted(int row) {
        return TestSessions.inTransaction(
                ONE,
                session -> session.createNativeQuery(
                                "SELECT created_at FROM opening WHERE commitment = :name", Long.class)
                        .setParameter("name", name(row))
                        .getSingleResult());
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean write(Session session, long value) {
        return session.createNativeMutationQuery("UPDATE outbox_lease SET lease_until = :value")
                        .setParameter("value", value)
                        .executeUpdate()
                == 1;
    }

    private long read(OrganisationId organisation) {
        return TestSessions.inTransaction(
                organisation,
                session -> session.createNativeQuery("SELECT lease_until FROM outbox_lease", Long.class)
                        .getSingleResult());
    }
}
