package com.jitrace.app.organisation.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("mysql")
class IdempotencyKeyServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId BRAND =
            TestOrganisation.brand(APPLICATION, "Keyed").id();
    private static final OrganisationId OTHER =
            TestOrganisation.brand(APPLICATION, "Keyed neighbour").id();
    private static final StoredIdempotentAnswer CREATED = new StoredIdempotentAnswer(
            201, Optional.of("/api/v1/products/1"), Optional.of("application/json"), new byte[] {1, 2});

    private final Databases databases = APPLICATION.the(Databases.class);
    private final IdempotencyKeyService keys = APPLICATION.the(IdempotencyKeyService.class);
    private final String key = "k" + UUID.randomUUID();
    private final IdempotentRequest request = new IdempotentRequest(BRAND, "a".repeat(32), key, "0".repeat(64));

    @Test
    void workKeyAndAnswerAreCommittedTogether() {
        try (IdempotentAttempt attempt = begin(keys, request)) {
            work(BRAND);
            assertThat(elsewhere(() -> worked(BRAND))).isZero();
            assertThat(elsewhere(() -> keys.open(request))).isEqualTo(new IdempotencyKeyState.InProgress());
            attempt.finish(CREATED);
        }
        assertThat(worked(BRAND)).isOne();
        assertThat(keys.open(request))
                .isInstanceOfSatisfying(
                        IdempotencyKeyState.Answered.class,
                        again -> assertThat(again.answer())
                                .usingRecursiveComparison()
                                .isEqualTo(CREATED));
    }

    @Test
    void workThatEndsWithoutAnAnswerLeavesNothingAndTheKeyIsFree() {
        AtomicInteger announced = new AtomicInteger();
        try (IdempotentAttempt attempt = begin(keys, request)) {
            TestSessions.inTransaction(BRAND, session -> {
                databases.afterCommit(announced::incrementAndGet);
                return insert(session);
            });
        }
        assertThat(worked(BRAND)).isZero();
        assertThat(announced).hasValue(0);
        begin(keys, request).close();
    }

    @Test
    void ofTwoNodesWithTheSameKeyOnlyTheFirstToFinishHasWorked() {
        try (IdempotentAttempt slow = begin(keys, request)) {
            work(BRAND);
            elsewhere(() -> answer(anotherNode(), request));
            slow.finish(new StoredIdempotentAnswer(200, Optional.empty(), Optional.empty(), new byte[0]));
            assertThat(slow.wasOvertaken()).isTrue();
        }
        assertThat(worked(BRAND)).isZero();
        assertThat(keys.open(request))
                .isInstanceOfSatisfying(
                        IdempotencyKeyState.Answered.class,
                        again -> assertThat(again.answer().status()).isEqualTo(201));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workOfSeveralTransactionsIsNotRepeatedAfterACrashAndDoesNotStayInProgress(boolean inAnotherDatabase) {
        OrganisationId changed = inAnotherDatabase ? OTHER : BRAND;
        try (IdempotentAttempt crashed = begin(keys, request)) {
            work(changed);
            assertThat(worked(changed)).isOne();
            IdempotencyKeyService restarted = anotherNode();
            assertThat(elsewhere(() -> restarted.open(request))).isEqualTo(new IdempotencyKeyState.InProgress());
            APPLICATION.clock().move(IdempotencyKeyService.RUNNING_MAX);
            assertThat(elsewhere(() -> restarted.open(request))).isEqualTo(new IdempotencyKeyState.Interrupted());
            crashed.finish(CREATED);
        }
        assertThat(keys.open(request)).isInstanceOf(IdempotencyKeyState.Answered.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErrorAfterACommitDoesNotFreeTheKey(boolean inAnotherDatabase) {
        OrganisationId changed = inAnotherDatabase ? OTHER : BRAND;
        try (IdempotentAttempt failing = begin(keys, request)) {
            work(changed);
            assertThat(worked(changed)).isOne();
            failing.abandon();
        }
        APPLICATION.clock().move(IdempotencyKeyService.RUNNING_MAX);

        assertThat(elsewhere(() -> keys.open(request))).isEqualTo(new IdempotencyKeyState.Interrupted());
    }

    @Test
    void aKeyBelongsToOneRequestOfOneAccountAndDiffersInCase() {
        answer(keys, request);
        assertThat(keys.open(new IdempotentRequest(BRAND, request.accountId(), key, "1".repeat(64))))
                .isEqualTo(new IdempotencyKeyState.Conflict());
        begin(keys, new IdempotentRequest(BRAND, "b".repeat(32), key, request.hash()))
                .close();
        begin(keys, new IdempotentRequest(BRAND, request.accountId(), key.toUpperCase(Locale.ROOT), request.hash()))
                .close();
    }

    @Test
    void anAnswerIsForgottenAfterAWeek() {
        answer(keys, request);
        APPLICATION.clock().move(Duration.ofDays(6));
        assertThat(keys.open(request)).isInstanceOf(IdempotencyKeyState.Answered.class);
        APPLICATION.clock().move(Duration.ofDays(2));
        APPLICATION.upkeep();
        begin(keys, request).close();
    }

    private IdempotencyKeyService anotherNode() {
        return new IdempotencyKeyService(
                databases, APPLICATION.clock(), APPLICATION.the(IdempotencyKeyRepository.class));
    }

    private static IdempotentAttempt begin(IdempotencyKeyService node, IdempotentRequest request) {
        IdempotencyKeyState state = node.open(request);
        assertThat(state).isInstanceOf(IdempotencyKeyState.Unused.class);
        return ((IdempotencyKeyState.Unused) state).attempt();
    }

    private static boolean answer(IdempotencyKeyService node, IdempotentRequest request) {
        try (IdempotentAttempt attempt = begin(node, request)) {
            attempt.finish(CREATED);
        }
        return true;
    }

    private void work(OrganisationId organisation) {
        TestSessions.inTransaction(organisation, this::insert);
    }

    private boolean insert(Session session) {
        Sql.of("INSERT INTO event_cursor (subscriber) VALUES (?)", key).execute(session);
        return true;
    }

    private long worked(OrganisationId organisation) {
        return TestSessions.inTransaction(
                organisation, Sql.of("SELECT COUNT(*) FROM event_cursor WHERE subscriber = ?", key)::number);
    }

    private static <T> T elsewhere(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start())
                .join();
    }
}
