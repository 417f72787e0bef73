package com.jitrace.app.goods.movement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.consumer.verification.DatedJourneyStep;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.limit.group.GroupCommit;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.idempotency.IdempotencyKeyService;
import com.jitrace.app.organisation.idempotency.IdempotencyKeyState;
import com.jitrace.app.organisation.idempotency.IdempotentAnswer;
import com.jitrace.app.organisation.idempotency.IdempotentAnswerRepository;
import com.jitrace.app.organisation.idempotency.IdempotentAttempt;
import com.jitrace.app.organisation.idempotency.IdempotentRequest;
import com.jitrace.app.organisation.idempotency.StoredIdempotentAnswer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.DeferredCommit;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.testing.Crash;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestRule;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.testing.WaitingThreads;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sales that share a check and a transaction have the results that they would have alone. */
class SaleBatcherTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final IdempotencyKeyService KEYS = APPLICATION.the(IdempotencyKeyService.class);
    private static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "Hamburg");
    private static final PlaceInput MUNICH = new PlaceInput("DE-BY", "Munich");
    private static final RecordingResult HELD_UP = new RecordingResult.NotRecorded(List.of(TestRule.REFUSAL));

    /** The shop has the items 0 to 49, and the brand 50 to 59. */
    private final TestChannel channel = TestChannel.of("Busy");

    private final SignedInUser till = channel.shop().person(Role.DISTRIBUTOR);
    private final List<Integer> soldAlone = new CopyOnWriteArrayList<>();
    private final SaleBatcher saleBatcher = new SaleBatcher(
            DATABASES,
            APPLICATION.the(StepChecker.class),
            APPLICATION.the(StepWriter.class),
            APPLICATION.the(MovementPlanner.class),
            APPLICATION.the(CurrentUser.class),
            APPLICATION.the(IdempotentAnswerRepository.class),
            Duration.ofHours(1));

    /** @param key its idempotency key, or "" */
    private record Sale(SignedInUser who, int item, PlaceInput where, boolean byNumber, String key) {
        Sale(SignedInUser who, int item, PlaceInput where) {
            this(who, item, where, false, "");
        }

        Sale withKey(String key) {
            return new Sale(who, item, where, byNumber, key);
        }

        Sale numbered() {
            return new Sale(who, item, where, true, key);
        }

        IdempotentRequest request() {
            return new IdempotentRequest(who.organisation(), who.accountId(), key, "%064d".formatted(item));
        }
    }

    SaleBatcherTest() {
        channel.ship(channel.items(0, 49));
        channel.receive(channel.items(0, 49));
    }

    @AfterEach
    void settle() {
        APPLICATION.settle();
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void eachSaleOfAGroupIsADecisionOfItsOwnUserWithItsOwnCity() {
        SignedInUser other = channel.shop().anotherPerson(Role.DISTRIBUTOR);

        List<RecordingResult> results = sell(sale(3), new Sale(other, 4, HAMBURG), new Sale(till, 30, MUNICH));
        APPLICATION.settle();

        assertThat(soldAlone).isEmpty();
        assertThat(results.stream().map(this::author))
                .containsExactly(till.accountId(), other.accountId(), till.accountId());
        List<DatedJourneyStep> steps = IntStream.of(3, 4, 30)
                .mapToObj(item -> verdict(item).journey().getLast())
                .toList();
        assertThat(steps).extracting(DatedJourneyStep::city).containsExactly("Hamburg", "Hamburg", "Munich");
        assertThat(steps).extracting(step -> step.event().opening()).doesNotHaveDuplicates();
    }

    @Test
    @Tag("mysql")
    void salesByCodeAndByNumberWithAndWithoutKeysShareOneCommit() throws Exception {
        Sale[] all = {
            sale(12).withKey(key()), sale(14).numbered(), sale(16).numbered().withKey(key()), sale(18)
        };

        // a second commit of the group would fail
        List<RecordingResult> results =
                new Crash(2, Set.of("SaleBatcher.together", "IdempotentAttempt.finish")).during(() -> sell(all));

        assertThat(soldAlone).isEmpty();
        assertThat(results.stream()
                        .map(one -> ((RecordingResult.Waiting) one).outboxIds().toString()))
                .containsExactlyElementsOf(Stream.of(all).map(this::decisions).toList());
        assertThat(storedAnswer(all[0])).isEqualTo(decisions(all[0]));
        assertThat(storedAnswer(all[2])).isEqualTo(decisions(all[2]));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aKillLeavesEachSaleWithItsAnswerOrNeitherAndARepeatSellsItOnce(int commits) throws Exception {
        Sale[] all = {sale(22).withKey(key()), sale(24).numbered().withKey(key())};

        new Crash(commits, Set.of("SaleBatcher.together")).during(() -> start(UnaryOperator.identity(), all));

        for (Sale sale : all) {
            assertThat(storedAnswer(sale)).isEqualTo(decisions(sale));
            assertThat(decisions(sale).isEmpty()).isEqualTo(commits == 0);
        }
        sell(all);
        assertThat(soldAlone).isEmpty();
        assertThat(all)
                .isNotEmpty()
                .allSatisfy(
                        sale -> assertThat(decisions(sale)).matches("\\[\\d+]").isEqualTo(storedAnswer(sale)));
    }

    @Test
    void aUsedKeySellsNothingAndDoesNotStopTheOthers() {
        Sale first = sale(26).withKey(key());
        Sale sameKey = sale(27).withKey(first.key());
        Sale other = sale(28).withKey(key());
        sell(first);

        sell(sameKey, other);

        assertThat(decisions(sameKey)).isEmpty();
        assertThat(storedAnswer(first)).isEqualTo(decisions(first));
        assertThat(storedAnswer(other)).isNotEmpty().isEqualTo(decisions(other));
    }

    @Test
    void refusedSalesDoNotStopTheOthersAndAnItemIsSoldOnlyOnce() {
        List<RecordingResult> results = sell(sale(55), sale(1), sale(1), sale(2));
        APPLICATION.settle();

        assertThat(results.stream().map(SaleBatcherTest::refusal))
                .containsExactly(MovementRefusalReason.NOT_HELD.code(), "", MovementRefusalReason.SOLD.code(), "");
        assertThat(soldAlone).containsExactlyInAnyOrder(55, 1);
        assertThat(verdict(2).state()).isEqualTo(VerdictState.SOLD);
    }

    @Test
    void aUserDoesNotGetTheRolesOfAnother() {
        SignedInUser seller = channel.brand().person(Role.BRAND_USER);
        SignedInUser forOtherBrands = channel.brand().person(Role.DISTRIBUTOR);

        List<RecordingResult> results = sell(
                new Sale(seller, 50, HAMBURG), new Sale(forOtherBrands, 51, HAMBURG), new Sale(seller, 52, HAMBURG));

        assertThat(results.stream().map(SaleBatcherTest::refusal)).containsExactly("", "capture.needs-brand-role", "");
    }

    @Test
    void packsSeeEachSaleAloneAndOneThatBreaksARuleFailsAlone() {
        List<Integer> seen = new CopyOnWriteArrayList<>();
        List<CompletableFuture<RecordingResult>> results = APPLICATION
                .the(TestRule.class)
                .watchingPacks(
                        movement -> {
                            seen.add(movement.shares().getFirst().count());
                            if (movement.shares()
                                            .getFirst()
                                            .items()
                                            .getFirst()
                                            .ranges()
                                            .last()
                                    == 7) {
                                throw new PersistenceException("a faulty rule");
                            }
                        },
                        () -> start(UnaryOperator.identity(), sale(6), sale(7), sale(8)));

        assertThat(seen).containsOnly(1);
        assertThatThrownBy(results.get(1)::join).hasRootCauseMessage("a faulty rule");
        assertThat(List.of(results.get(0).join(), results.get(2).join()))
                .hasOnlyElementsOfType(RecordingResult.Waiting.class);
    }

    @Test
    void aCommitWithAnUnknownOutcomeFailsAllAndRefusesNone() throws Exception {
        List<CompletableFuture<RecordingResult>> results = new Crash(1, Set.of("SaleBatcher.together"))
                .during(() -> start(UnaryOperator.identity(), sale(10), sale(11)));

        assertThat(results).isNotEmpty().allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(soldAlone).isEmpty();
    }

    @Test
    void aCallerThatAddsToTheTransactionAfterwardsKeepsItsOwn() {
        AtomicInteger arrivals = new AtomicInteger();
        UnaryOperator<Supplier<RecordingResult>> lastIsRolledBack = work -> () -> {
            boolean commits = arrivals.incrementAndGet() < 2;
            try (DeferredCommit late = DATABASES.commitLate(channel.shop().id(), () -> {})) {
                RecordingResult recorded = work.get();
                if (commits) {
                    late.commit(() -> {});
                }
                return recorded;
            }
        };

        assertThat(start(lastIsRolledBack, sale(20), sale(21)).stream().map(CompletableFuture::join))
                .hasOnlyElementsOfType(RecordingResult.Waiting.class);
        APPLICATION.settle();

        assertThat(soldAlone).containsExactly(20, 21);
        assertThat(List.of(verdict(20).state(), verdict(21).state()))
                .containsExactly(VerdictState.SOLD, VerdictState.OPEN);
    }

    @Test
    void pendingSalesBetweenTheItemsOfAGroupAreNotRead() {
        sell(sale(0), sale(20), sale(21));
        BatchItems ends = new BatchItems(channel.ref(), IndexRanges.ofIndices(new int[] {0, 49}));

        List<Outbox.OnTheWay> pending = DATABASES.readOnly(
                channel.shop().id(), () -> APPLICATION.the(Outbox.class).onTheirWay(List.of(ends)));

        assertThat(pending).hasSize(1);
    }

    private static String key() {
        return UUID.randomUUID().toString();
    }

    private Sale sale(int item) {
        return new Sale(till, item, HAMBURG);
    }

    private List<RecordingResult> sell(Sale... all) {
        return start(UnaryOperator.identity(), all).stream()
                .map(CompletableFuture::join)
                .toList();
    }

    /** They arrive in this order while an earlier sale of the first user is running. Returns when all have ended. */
    private List<CompletableFuture<RecordingResult>> start(
            UnaryOperator<Supplier<RecordingResult>> around, Sale... all) {
        CompletableFuture<Boolean> allArrived = new CompletableFuture<>();
        SignedInUser first = all[0].who();
        Sale earlier =
                new Sale(first, first.organisation().equals(till.organisation()) ? 49 : 59, HAMBURG, false, key());
        List<CompletableFuture<RecordingResult>> results = new ArrayList<>();
        results.add(start(UnaryOperator.identity(), earlier, () -> HELD_UP, recorded -> {
            allArrived.join();
            throw new IllegalStateException("the earlier sale is rolled back");
        }));
        for (Sale sale : all) {
            results.add(start(around, sale, () -> alone(sale), SaleBatcherTest::answer));
        }
        allArrived.complete(true);
        results.forEach(result -> result.exceptionally(failure -> HELD_UP).join());
        return results.subList(1, results.size());
    }

    private CompletableFuture<RecordingResult> start(
            UnaryOperator<Supplier<RecordingResult>> around,
            Sale sale,
            Supplier<RecordingResult> alone,
            Function<RecordingResult.Waiting, StoredIdempotentAnswer> answer) {
        SellGoodsCommand command = command(sale);
        return WaitingThreads.startUntilParkedIn(GroupCommit.class, () -> {
            try (TestApplication.Request request = APPLICATION.request()) {
                request.signIn(sale.who());
                if (sale.key().isEmpty()) {
                    return around.apply(
                                    () -> saleBatcher.record(sale.who(), command, Map.of(), Optional.empty(), alone))
                            .get();
                }
                try (IdempotentAttempt attempt =
                        ((IdempotencyKeyState.Unused) KEYS.openUnread(sale.request())).attempt()) {
                    RecordingResult recorded = saleBatcher.record(
                            sale.who(), command, Map.of(), Optional.of(new IdempotentAnswer<>(attempt, answer)), alone);
                    if (recorded instanceof RecordingResult.Waiting waiting) {
                        attempt.finish(answer.apply(waiting));
                    }
                    return recorded;
                }
            }
        });
    }

    private static StoredIdempotentAnswer answer(RecordingResult.Waiting recorded) {
        return new StoredIdempotentAnswer(
                202, Optional.of(recorded.outboxIds().toString()), Optional.empty(), new byte[0]);
    }

    /** The ids that its stored answer names, or "". */
    private static String storedAnswer(Sale sale) {
        return KEYS.stored(sale.request()) instanceof IdempotencyKeyState.Answered(StoredIdempotentAnswer answer)
                ? answer.location().orElseThrow()
                : "";
    }

    /** The ids of the decisions that sell its item, or "". */
    private String decisions(Sale sale) {
        Sql query = Sql.of("SELECT id FROM outbox WHERE sold_ref = ? AND sold_first = ?", channel.ref(), sale.item());
        List<String> ids = TestSessions.readOnly(channel.shop().id(), query::texts);
        return ids.isEmpty() ? "" : ids.toString();
    }

    private RecordingResult alone(Sale sale) {
        soldAlone.add(sale.item());
        MovementPlan plan = APPLICATION.the(MovementPlanner.class).plan(sale.who(), command(sale), Map.of());
        return DATABASES.inTransaction(sale.who().organisation(), plan.writer());
    }

    private SellGoodsCommand command(Sale sale) {
        return new SellGoodsCommand(
                sale.byNumber()
                        ? new GoodsSelection.Range(new BatchRef(channel.ref()), sale.item(), sale.item())
                        : new GoodsSelection.Codes(List.of(channel.code(sale.item()))),
                sale.where());
    }

    private Verdict verdict(int item) {
        return APPLICATION.the(VerdictService.class).verify(channel.code(item));
    }

    private String author(RecordingResult recorded) {
        Sql query = Sql.of(
                "SELECT created_by FROM outbox WHERE id IN (?)", ((RecordingResult.Waiting) recorded).outboxIds());
        return TestSessions.readOnly(channel.shop().id(), query::texts).getFirst();
    }

    private static String refusal(RecordingResult recorded) {
        return recorded instanceof RecordingResult.NotRecorded(List<MovementRefusal> refusals)
                ? refusals.getFirst().code()
                : "";
    }
}
