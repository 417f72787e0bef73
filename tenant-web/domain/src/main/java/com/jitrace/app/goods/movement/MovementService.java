package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.idempotency.IdempotentAnswer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Checks and records commands, and lists of steps from any door. A selection may contain items of several brands: each brand's share is signed by the party as which this
 * organisation acts for that brand. What the validators would certainly refuse is refused before anything is written.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class MovementService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final MovementPlanner planner;
    private final StepWriter writer;
    private final SaleBatcher saleBatcher;
    private final MovementRoles movementRoles;
    private final RefusedSaleAndReceiptWatcher refusedSaleAndReceiptWatcher;

    @Inject
    MovementService(
            UnitOfWork unitOfWork,
            Databases databases,
            MovementPlanner planner,
            StepWriter writer,
            SaleBatcher saleBatcher,
            MovementRoles movementRoles,
            RefusedSaleAndReceiptWatcher refusedSaleAndReceiptWatcher) {
        this.refusedSaleAndReceiptWatcher = refusedSaleAndReceiptWatcher;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.planner = planner;
        this.writer = writer;
        this.saleBatcher = saleBatcher;
        this.movementRoles = movementRoles;
    }

    /** For a caller that refuses a role before it reads the request. */
    public void requireRightToRelease() {
        movementRoles.require(AuthorisableAct.RELEASE);
    }

    /** The known reasons against the command; writes nothing. */
    public List<MovementRefusal> check(MovementCommand command) {
        movementRoles.require(command);
        return planner.plan(unitOfWork.user(), command, Map.of()) instanceof MovementPlan.Refused refused
                ? refused.refusals()
                : List.of();
    }

    /** Checks the command, and writes its decision in one transaction of the organisation's database. */
    public RecordingResult record(MovementCommand command) {
        return record(command, Map.of());
    }

    /** @param values of packs' fields by {@code pack.attribute}, for a release, shipment, receipt, sale, return or business step */
    public RecordingResult record(MovementCommand command, Map<String, String> values) {
        if (command instanceof SellGoodsCommand sale) {
            return sell(sale, values, Optional.empty());
        }
        SignedInUser who = unitOfWork.user();
        movementRoles.require(command);
        return recordAlone(who, command, values);
    }

    /** The same for a sale, whose request may have an idempotency key. */
    public RecordingResult sell(
            SellGoodsCommand sale,
            Map<String, String> values,
            Optional<IdempotentAnswer<RecordingResult.Waiting>> keyed) {
        SignedInUser who = unitOfWork.user();
        movementRoles.require(sale);
        return saleBatcher.record(who, sale, values, keyed, () -> recordAlone(who, sale, values));
    }

    private RecordingResult recordAlone(SignedInUser who, MovementCommand command, Map<String, String> values) {
        MovementPlan plan = planner.plan(who, command, values);
        if (!(plan instanceof MovementPlan.Refused refused)) {
            return databases.inTransaction(who.organisation(), plan.writer());
        }
        refusedSaleAndReceiptWatcher.noteRefusal(who.organisation(), command, refused.refusals());
        return new RecordingResult.NotRecorded(refused.refusals());
    }

    /**
     * Checks each step against the goods as the accepted steps before it leave them. It records nothing, but a brand hears of its goods in another
     * partner's list.
     */
    public ValidatedSteps check(List<MovementStep> steps) {
        SignedInUser who = userFor(steps);
        return refusedSaleAndReceiptWatcher.check(who.organisation(), steps);
    }

    private SignedInUser userFor(List<MovementStep> steps) {
        SignedInUser who = unitOfWork.user();
        steps.stream().map(MovementStep::act).distinct().forEach(act -> movementRoles.require(act));
        return who;
    }

    /**
     * Records the accepted steps of a list that was checked just now, as one decision.
     *
     * @param transaction the caller's work in that transaction, such as a guard against repeats; it calls the supplier at most once to write the
     *     rows, and is repeated when the transaction loses a race
     */
    public <T> T record(ValidatedSteps list, Function<Supplier<RecordingResult>, T> transaction) {
        SignedInUser who = userFor(list.accepted());
        Supplier<RecordingResult> write = writer.of(who, list);
        return databases.inTransaction(who.organisation(), () -> transaction.apply(() -> write.get()));
    }

    /**
     * Records the accepted steps of several checked lists in their order, all or none.
     *
     * @param first the caller's work in that transaction; a refusal stops it
     * @return why nothing was recorded; empty when all was
     */
    public List<MovementRefusal> recordAll(List<ValidatedSteps> lists, Supplier<Optional<MovementRefusal>> first) {
        List<Supplier<RecordingResult>> writers = lists.stream()
                .filter(list -> !list.accepted().isEmpty())
                .map(list -> writer.of(userFor(list.accepted()), list))
                .toList();
        try {
            return unitOfWork.inTransaction(() -> {
                first.get().ifPresent(refusal -> {
                    throw new RefusalRollbackException(List.of(refusal));
                });
                for (Supplier<RecordingResult> write : writers) {
                    if (write.get() instanceof RecordingResult.NotRecorded not) {
                        throw new RefusalRollbackException(not.refusals());
                    }
                }
                return List.of();
            });
        } catch (RefusalRollbackException e) {
            return e.refusals();
        }
    }
}
