package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.TestHeartbeats;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.ManualClock;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two web nodes send the outbox of one organisation in one database; only one of them at a time may sign and send. */
class OutboxOfTwoNodesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final PartyId PARTY = new PartyId("c".repeat(32));
    private static final int ROWS = 100;
    private static final int SILENT_AFTER = 7;
    private static final Duration A_SECOND = Duration.ofSeconds(1);

    private final ManualClock clock = new ManualClock();
    private final Keyring keyring = APPLICATION.the(Keyring.class);
    private final Map<String, HeartbeatWorker> heartbeats = new HashMap<>();
    private final OutboxSendLease one = turn("1");
    private final OutboxSendLease two = turn("2");

    @BeforeEach
    void nobodysTurn() {
        TestSessions.inTransaction(
                ORGANISATION,
                session -> session.createMutationQuery(
                                "update OutboxLease l set l.lease.holder = null, l.lease.until = 0")
                        .executeUpdate());
    }

    @Test
    void itIsOnesTurnUntilItGivesItBack() {
        assertThat(one.take(ORGANISATION)).isTrue();
        assertThat(one.take(ORGANISATION)).isTrue();
        assertThat(two.take(ORGANISATION)).isFalse();
        two.over(ORGANISATION);
        assertThat(two.take(ORGANISATION))
                .as("nobody gives back what is another's")
                .isFalse();
        one.over(ORGANISATION);
        assertThat(two.take(ORGANISATION)).isTrue();
    }

    @Test
    void whoeverRenewsInTimeKeepsTheTurn() {
        for (int round = 0; round < 10; round++) {
            assertThat(one.take(ORGANISATION)).isTrue();
            clock.move(OutboxSendLease.LEASE.dividedBy(2).plus(A_SECOND));
            assertThat(two.take(ORGANISATION)).isFalse();
        }
    }

    @Test
    void aNodeThatFellSilentLosesTheTurnAndSignsNothingWhenItComesBack() {
        assertThat(one.take(ORGANISATION)).isTrue();
        assertThat(maySign(one)).isTrue();
        clock.move(OutboxSendLease.LEASE.plus(A_SECOND));
        assertThat(two.take(ORGANISATION)).isTrue();
        assertThat(maySign(one)).isFalse();
        assertThat(maySign(two)).isTrue();
        assertThat(one.take(ORGANISATION)).isFalse();
    }

    @Test
    void aNodeWhoseHeartbeatStopsLosesTheTurnWithinSeconds() {
        assertThat(one.take(ORGANISATION)).isTrue();
        beatFor(5, "1", "2");
        assertThat(two.take(ORGANISATION)).isFalse();
        beatFor(2, "2");
        assertThat(two.take(ORGANISATION)).isTrue();
        assertThat(maySign(one)).isFalse();
        two.over(ORGANISATION);
        assertThat(one.take(ORGANISATION) && maySign(one))
                .as("it only seemed dead, and need not wait for its old lease to end")
                .isTrue();
    }

    @Test
    void aPauseOfTheDatabaseIsNotTheSilenceOfANode() {
        assertThat(one.take(ORGANISATION)).isTrue();
        beatFor(1, "1", "2");
        clock.move(Duration.ofSeconds(10));
        beatFor(1, "2");
        assertThat(two.take(ORGANISATION)).isFalse();
    }

    @Test
    void aNodeThatStartsAgainHasItsTurnAtOnce() {
        assertThat(one.take(ORGANISATION)).isTrue();
        assertThat(turn("1").take(ORGANISATION)).isTrue();
    }

    /** The sending node repeatedly seems to have failed, the other one takes over, and the first one then continues its work. */
    @Test
    void noDecisionIsSignedTwiceAlsoByANodeThatOnlySeemedToBeGone() throws Exception {
        AtomicInteger submissions = new AtomicInteger();
        CountingChain chain = new CountingChain(() -> {
            if (submissions.incrementAndGet() % SILENT_AFTER == 0) {
                clock.move(OutboxSendLease.LEASE.plus(A_SECOND));
            }
        });
        List<String> decided = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            String auth = String.format("%032x", i);
            decided.add(auth);
            decide(auth);
        }
        ExecutorService threads = Executors.newFixedThreadPool(2);
        List<Future<?>> nodes = List.of(
                threads.submit(() -> sendAll(sending("1", chain))), threads.submit(() -> sendAll(sending("2", chain))));
        for (Future<?> node : nodes) {
            node.get();
        }
        threads.shutdown();
        assertThat(chain.revoked()).as("each decision as one batch, in order").isEqualTo(decided);
        System.out.println("two nodes, " + ROWS + " decisions, a node seems gone at every " + SILENT_AFTER
                + "th submission: each signed once and in order, " + submissions + " submissions");
    }

    private void decide(String auth) {
        DATABASES.inTransaction(ORGANISATION, () -> {
            keyring.partyKey(ORGANISATION, PARTY, ORGANISATION);
            new OutboxMessage(
                            PARTY,
                            "revoke",
                            List.of(new RevokeAuthorisationStatement(auth)),
                            "d".repeat(32),
                            clock.millis())
                    .insert(APPLICATION.the(OutboxRepository.class));
            return true;
        });
    }

    private OutboxSender sending(String digit, CountingChain chain) {
        return TestSenders.on(chain, clock, new WebNode(digit.repeat(32)));
    }

    private static void sendAll(OutboxSender node) {
        while (unsent() > 0) {
            node.round(ORGANISATION);
        }
    }

    private static long unsent() {
        return TestSessions.inTransaction(
                ORGANISATION,
                session -> session.createQuery(
                                "select count(r) from OutboxMessage r where r.state = :waiting", Long.class)
                        .setParameter("waiting", OutboxMessage.State.WAITING)
                        .getSingleResult());
    }

    private boolean maySign(OutboxSendLease turn) {
        return DATABASES.inTransaction(ORGANISATION, () -> turn.stillOurs(ORGANISATION));
    }

    private OutboxSendLease turn(String digit) {
        return new OutboxSendLease(
                APPLICATION.the(OutboxRepository.class),
                DATABASES,
                new WebNode(digit.repeat(32)),
                clock,
                heartbeat(digit));
    }

    private HeartbeatWorker heartbeat(String digit) {
        return heartbeats.computeIfAbsent(digit, any -> TestHeartbeats.of(new WebNode(digit.repeat(32)), clock));
    }

    private void beatFor(int seconds, String... digits) {
        for (int second = 0; second < seconds; second++) {
            clock.move(A_SECOND);
            TestHeartbeats.beat(Stream.of(digits).map(this::heartbeat).toArray(HeartbeatWorker[]::new));
        }
    }
}
