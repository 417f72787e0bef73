package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.UnheldGoodsAttemptPublisher;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Lets a brand hear of sales and receipts that were refused because its goods are somewhere else. */
@Dependent
class RefusedSaleAndReceiptWatcher {
    private final StepChecker checker;
    private final UnheldGoodsAttemptPublisher unheldGoodsAttemptPublisher;

    @Inject
    RefusedSaleAndReceiptWatcher(StepChecker checker, UnheldGoodsAttemptPublisher unheldGoodsAttemptPublisher) {
        this.checker = checker;
        this.unheldGoodsAttemptPublisher = unheldGoodsAttemptPublisher;
    }

    /** Checks a list, and notes its refused steps. */
    ValidatedSteps check(OrganisationId self, List<MovementStep> steps) {
        ValidatedSteps checked = checker.check(self, steps);
        for (AuthorisableAct act : List.of(AuthorisableAct.SELL, AuthorisableAct.RECEIVE)) {
            List<ValidatedSteps.RefusedStep> refused = checked.refused().stream()
                    .filter(one -> one.step().act() == act
                            && !one.follows()
                            && !one.step().action().forPartner())
                    .toList();
            List<String> regions = refused.stream()
                    .map(one -> one.step().where().map(PlaceInput::region).orElse(""))
                    .distinct()
                    .toList();
            unheldGoodsAttemptPublisher.note(
                    self,
                    act,
                    regions.size() == 1 ? regions.getFirst() : "",
                    refused.stream().flatMap(one -> one.refusals().stream()).toList());
        }
        return checked;
    }

    void noteRefusal(OrganisationId self, MovementCommand command, List<MovementRefusal> refusals) {
        if (command instanceof SellGoodsCommand sale) {
            unheldGoodsAttemptPublisher.note(
                    self, AuthorisableAct.SELL, sale.where().region(), refusals);
        } else if (command instanceof ReceiveGoodsCommand receipt) {
            unheldGoodsAttemptPublisher.note(
                    self,
                    AuthorisableAct.RECEIVE,
                    receipt.where().map(PlaceInput::region).orElse(""),
                    refusals);
        }
    }
}
