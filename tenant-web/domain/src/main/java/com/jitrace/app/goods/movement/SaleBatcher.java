package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.limit.group.GroupCommit;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.idempotency.IdempotentAnswer;
import com.jitrace.app.organisation.idempotency.IdempotentAnswerRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.hibernate.exception.JDBCConnectionException;

/**
 * Checks the small sales that reach an organisation at the same time as one list, and writes them in one transaction. Each stays a decision of its own
 * user. A sale that the list does not accept is repeated alone, so that its refusal does not depend on the others. The idempotency keys of
 * the requests and their answers are written in the same transaction.
 */
@ApplicationScoped
class SaleBatcher {
    private static final Logger LOG = Logger.getLogger(SaleBatcher.class.getName());
    private static final int ITEMS_MAX = 20;
    private static final Duration WAIT_MAX = Duration.ofMillis(100);

    /** Few, because they would wait with their leaders for a frozen database, and scans need the server's threads then. */
    private static final int FOLLOWERS_MAX = 24;

    private static final GroupCommit.Gathering GATHERING = new GroupCommit.Gathering(Duration.ofMillis(5), 8);

    /** All that rules and outbox learn about the user from the thread that works for the group. */
    private record Key(OrganisationId organisation, Set<Role> roles, UserActionChannel origin) {}

    private record Sale(
            SignedInUser who,
            MovementStep step,
            Optional<IdempotentAnswer<RecordingResult.Waiting>> keyed,
            Supplier<RecordingResult> work) {
        MovementStep inRow(int row) {
            return new MovementStep(row, step.action(), step.goods(), step.where(), step.at(), step.values());
        }

        /** A repeated request gets its first answer and not this result, and its refusal must not be reported to the brand. */
        RecordingResult alone() {
            return keyed.filter(one -> one.attempt().isRepeat()).isPresent()
                    ? new RecordingResult.NotRecorded(List.of())
                    : work.get();
        }

        RecordingResult committed(RecordingResult.Waiting recorded) {
            keyed.ifPresent(one -> one.attempt().finishedByOther());
            return recorded;
        }
    }

    /** A result is what is left to do on the request's own thread. */
    private final GroupCommit<Key, Sale, Supplier<RecordingResult>> groups;

    private final Databases databases;
    private final StepChecker checker;
    private final StepWriter writer;
    private final MovementPlanner planner;
    private final CurrentUser user;
    private final IdempotentAnswerRepository idempotentAnswerRepository;

    @Inject
    SaleBatcher(
            Databases databases,
            StepChecker checker,
            StepWriter writer,
            MovementPlanner planner,
            CurrentUser user,
            IdempotentAnswerRepository idempotentAnswerRepository) {
        this(databases, checker, writer, planner, user, idempotentAnswerRepository, WAIT_MAX);
    }

    SaleBatcher(
            Databases databases,
            StepChecker checker,
            StepWriter writer,
            MovementPlanner planner,
            CurrentUser user,
            IdempotentAnswerRepository idempotentAnswerRepository,
            Duration waitMax) {
        this.groups = new GroupCommit<>(waitMax, FOLLOWERS_MAX, GATHERING);
        this.databases = databases;
        this.checker = checker;
        this.writer = writer;
        this.planner = planner;
        this.user = user;
        this.idempotentAnswerRepository = idempotentAnswerRepository;
    }

    /** @param alone checks and writes this sale without others */
    RecordingResult record(
            SignedInUser who,
            SellGoodsCommand command,
            Map<String, String> values,
            Optional<IdempotentAnswer<RecordingResult.Waiting>> keyed,
            Supplier<RecordingResult> alone) {
        MovementStep named = new MovementStep(
                0, new MovementAction.Sell(), command.goods(), Optional.of(command.where()), command.at(), values);
        Optional<MovementStep> step =
                isSmall(command.goods()) ? planner.atSiteOfItsBrand(who, named) : Optional.empty();
        Sale sale = new Sale(who, step.orElse(named), keyed, alone);
        // no other thread can write for a caller that adds to the transaction afterwards
        boolean shareable = keyed.map(one -> one.attempt().canBeShared()).orElseGet(() -> !databases.commitsLate());
        if (step.isEmpty() || !shareable) {
            return sale.alone();
        }
        Key key = new Key(who.organisation(), who.roles(), user.origin());
        return groups.run(key, sale, sales -> databases.withoutLateCommit(() -> recordAll(key, sales)))
                .get();
    }

    private static boolean isSmall(GoodsSelection goods) {
        return switch (goods) {
            case GoodsSelection.Codes codes -> codes.typed().size() <= ITEMS_MAX;
            case GoodsSelection.Range range -> (long) range.last() - range.first() < ITEMS_MAX;
            default -> false;
        };
    }

    private List<Supplier<RecordingResult>> recordAll(Key key, List<Sale> sales) {
        Map<Integer, RecordingResult.Waiting> written = together(key, sales);
        return IntStream.range(0, sales.size())
                .<Supplier<RecordingResult>>mapToObj(row -> {
                    Sale sale = sales.get(row);
                    RecordingResult.Waiting recorded = written.get(row);
                    return recorded == null ? sale::alone : () -> sale.committed(recorded);
                })
                .toList();
    }

    /** Empty if the list fails for a reason that may lie in one sale, such as a used key. A lost connection or a failed commit fails all. */
    private Map<Integer, RecordingResult.Waiting> together(Key key, List<Sale> sales) {
        AtomicBoolean mayBeCommitted = new AtomicBoolean();
        try {
            Map<Integer, ValidatedSteps> accepted = checker.checkRequests(
                    key.organisation(),
                    IntStream.range(0, sales.size())
                            .mapToObj(row -> sales.get(row).inRow(row))
                            .toList());
            if (accepted.isEmpty()) {
                return Map.of();
            }
            Supplier<Map<Integer, RecordingResult.Waiting>> write =
                    writer.ofSales(accepted, row -> sales.get(row).who());
            return databases.inTransaction(key.organisation(), () -> {
                Map<Integer, RecordingResult.Waiting> written = write.get();
                idempotentAnswerRepository.insertAll(written.entrySet().stream()
                        .flatMap(one ->
                                sales.get(one.getKey()).keyed().stream().map(keyed -> Map.entry(keyed, one.getValue())))
                        .toList());
                mayBeCommitted.set(true);
                return written;
            });
        } catch (RuntimeException e) {
            if (mayBeCommitted.get() || e instanceof JDBCConnectionException) {
                throw e;
            }
            LOG.log(Level.FINE, "simultaneous sales failed together; each is repeated alone", e);
            return Map.of();
        }
    }
}
