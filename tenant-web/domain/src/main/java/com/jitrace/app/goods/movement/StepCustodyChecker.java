package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.custody.ChainRefusalPredictor;
import com.jitrace.app.goods.custody.WholeUnitFinder;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.AuthorisationChooser;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Predicts whether the validators would refuse steps, and names the goods and the reason. They still decide: something can change between this check
 * and the block.
 */
@ApplicationScoped
class StepCustodyChecker {

    /** Some business steps are recorded for sold items, which only the brand's record knows; the rule for packs decides. */
    private static final Set<MovementRefusalReason> MAYBE_SOLD =
            Set.of(MovementRefusalReason.SOLD, MovementRefusalReason.NOT_HELD);

    private final Databases databases;
    private final AuthorisationChooser authorisationChooser;
    private final StepForPartnerCustodyCheck stepForPartnerCustodyCheck;

    @Inject
    StepCustodyChecker(
            Databases databases,
            AuthorisationChooser authorisationChooser,
            StepForPartnerCustodyCheck stepForPartnerCustodyCheck) {
        this.stepForPartnerCustodyCheck = stepForPartnerCustodyCheck;
        this.databases = databases;
        this.authorisationChooser = authorisationChooser;
    }

    /** Also finds what each step moves: items of similar steps that fill a unit move as that unit. */
    void check(MovementDraft draft, IndependentStepGroup round) {
        Map<String, PartyId> packers = new HashMap<>();
        for (List<PlannedStep> alike : round.alike()) {
            PlannedStep first = alike.getFirst();
            WholeUnitFinder whole = new WholeUnitFinder(
                    draft.goods,
                    first.action().forPartner() ? AuthorisableAct.SHIP : first.step.act(),
                    first.keepsUnits()
                            ? alike.stream().flatMap(one -> one.goods.stream()).toList()
                            : List.of());
            for (PlannedStep one : alike) {
                one.moved = whole.divide(one.goods);
                if (!one.target.isEmpty()) {
                    checkContents(
                            one,
                            packers.computeIfAbsent(
                                    one.target,
                                    unit -> one.goods.getFirst().party().id()));
                }
                if (one.isAccepted() && !one.action().forPartner() && one.predictable && draft.goods.isReliable()) {
                    one.moved.forEach(share -> checkShare(draft, one, share));
                    draft.mayBeOutdated |= !one.isAccepted();
                }
            }
        }
        List<PlannedStep> ofPartners = round.accepted().stream()
                .filter(one -> one.action().forPartner())
                .toList();
        if (!ofPartners.isEmpty()) {
            stepForPartnerCustodyCheck.check(draft, ofPartners);
        }
        stepForPartnerCustodyCheck.findSellers(
                draft,
                round.accepted().stream()
                        .filter(one -> one.action() instanceof MovementAction.Return)
                        .toList());
    }

    private static void checkContents(PlannedStep one, PartyId packer) {
        if (one.goods.stream().anyMatch(share -> !share.party().id().equals(packer))) {
            one.refuse(new MovementRefusal("", "capture.one-brand"));
        } else if (SelectionBrandShare.unitsOf(one.moved).contains(one.target)) {
            one.refuse(new MovementRefusal(one.targetName().orElseThrow(), "capture.in-itself"));
        }
    }

    private void checkShare(MovementDraft draft, PlannedStep one, SelectionBrandShare share) {
        AuthorisableAct act = one.step.act();
        ChainRefusalPredictor check =
                new ChainRefusalPredictor(draft.goods, share.party().id(), share.own());
        if (!one.target.isEmpty()) {
            check.around(act, one.target).map(MovementObstacle::refusal).ifPresent(one::refuseTarget);
        }
        check.items(act, share.items(), one.target).stream()
                .filter(blocked -> act != AuthorisableAct.OBSERVE || !MAYBE_SOLD.contains(blocked.why()))
                .forEach(blocked -> one.refuse(blocked.refusal()));
        share.unit()
                .flatMap(unit -> check.unit(act, unit, one.target, () -> mayUnpack(draft, one, share)))
                .ifPresent(blocked -> one.refuse(asNamed(one, blocked.refusal())));
    }

    private boolean mayUnpack(MovementDraft draft, PlannedStep one, SelectionBrandShare share) {
        return share.own()
                || databases
                        .readOnly(
                                draft.self,
                                () -> authorisationChooser.refusal(AuthorisableAct.UNPACK, one.step.where(), share))
                        .isEmpty();
    }

    /** A row with one item hears of that item, also if it fills a unit together with other rows. */
    static MovementRefusal asNamed(PlannedStep one, MovementRefusal ofUnit) {
        if (one.step.goods() instanceof GoodsSelection.Found found
                && found.units().isEmpty()
                && found.items().size() == 1) {
            IssuedItem item = found.items().getFirst();
            return ofUnit.about(ItemRangeOrUnit.items(item.ref(), item.index(), item.index()));
        }
        return ofUnit;
    }
}
