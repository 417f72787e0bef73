package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.custody.CustodyCheck;
import com.jitrace.app.goods.custody.WholeUnitFinder;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementBlockReason;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AuthorisationChooser;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.entry.AuthorisedAct;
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
    private static final Set<MovementBlockReason> MAYBE_SOLD =
            Set.of(MovementBlockReason.SOLD, MovementBlockReason.NOT_HELD);

    private final Databases databases;
    private final AuthorisationChooser authorisationChooser;
    private final PartnerStepCheck forPartners;

    @Inject
    StepCustodyChecker(Databases databases, AuthorisationChooser authorisationChooser, PartnerStepCheck forPartners) {
        this.forPartners = forPartners;
        this.databases = databases;
        this.authorisationChooser = authorisationChooser;
    }

    /** Also finds what each step moves: items of similar steps that fill a unit move as that unit. */
    void check(MovementDraft draft, IndependentStepGroup round) {
        Map<String, String> packers = new HashMap<>();
        for (List<PlannedStep> alike : round.alike()) {
            PlannedStep first = alike.getFirst();
            WholeUnitFinder whole = new WholeUnitFinder(
                    draft.goods,
                    first.action().forPartner() ? AuthorisedAct.SHIP : first.step.act(),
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
            forPartners.check(draft, ofPartners);
        }
    }

    private static void checkContents(PlannedStep one, String packer) {
        if (one.goods.stream().anyMatch(share -> !share.party().id().equals(packer))) {
            one.refuse(new MovementRefusal("", "capture.one-brand"));
        } else if (SelectionBrandShare.unitsOf(one.moved).contains(one.target)) {
            one.refuse(new MovementRefusal(one.targetName().orElseThrow(), "capture.in-itself"));
        }
    }

    private void checkShare(MovementDraft draft, PlannedStep one, SelectionBrandShare share) {
        AuthorisedAct act = one.step.act();
        CustodyCheck check = new CustodyCheck(draft.goods, share.party().id(), share.own());
        if (!one.target.isEmpty()) {
            check.around(act, one.target).map(BlockedGoods::refusal).ifPresent(one::refuseTarget);
        }
        check.items(act, share.items(), one.target).stream()
                .filter(blocked -> act != AuthorisedAct.OBSERVE || !MAYBE_SOLD.contains(blocked.why()))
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
                                () -> authorisationChooser.refusal(AuthorisedAct.UNPACK, one.step.where(), share))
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
