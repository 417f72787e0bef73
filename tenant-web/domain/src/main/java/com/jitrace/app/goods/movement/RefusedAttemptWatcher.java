package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.RefusedAttemptPublisher;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisedAct;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Lets a brand hear of sales and receipts that were refused because its goods are somewhere else. */
@Dependent
class RefusedAttemptWatcher {
    private final StepChecker checker;
    private final RefusedAttemptPublisher refusedAttemptPublisher;

    @Inject
    RefusedAttemptWatcher(StepChecker checker, RefusedAttemptPublisher refusedAttemptPublisher) {
        this.checker = checker;
        this.refusedAttemptPublisher = refusedAttemptPublisher;
    }

    /** Checks a list, and notes its refused steps. */
    ValidatedSteps check(OrganisationId self, List<MovementStep> steps) {
        ValidatedSteps checked = checker.check(self, steps);
        for (AuthorisedAct act : List.of(AuthorisedAct.SELL, AuthorisedAct.RECEIVE)) {
            List<ValidatedSteps.RefusedStep> refused = checked.refused().stream()
                    .filter(one -> one.step().act() == act
                            && !one.follows()
                            && !one.step().action().forPartner())
                    .toList();
            List<String> regions = refused.stream()
                    .map(one -> one.step().where().map(PlaceInput::region).orElse(""))
                    .distinct()
                    .toList();
            refusedAttemptPublisher.note(
                    self,
                    act,
                    regions.size() == 1 ? regions.getFirst() : "",
                    refused.stream().flatMap(one -> one.refusals().stream()).toList());
        }
        return checked;
    }

    void noteRefusal(OrganisationId self, MovementCommand command, List<MovementRefusal> refusals) {
        if (command instanceof SellGoodsCommand sale) {
            refusedAttemptPublisher.note(self, AuthorisedAct.SELL, sale.where().region(), refusals);
        } else if (command instanceof ReceiveGoodsCommand receipt) {
            refusedAttemptPublisher.note(
                    self,
                    AuthorisedAct.RECEIVE,
                    receipt.where().map(PlaceInput::region).orElse(""),
                    refusals);
        }
    }
}
