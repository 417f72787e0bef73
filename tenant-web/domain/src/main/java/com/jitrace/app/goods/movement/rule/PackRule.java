package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.EnabledPack;
import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks the packs that the goods' brands have switched on, and their own rules. They cannot stop what mends a record or brings goods back to their brand by its order. */
@ApplicationScoped
class PackRule implements MovementRule {
    static final Set<Movement.Procedure> NOT_ASKED =
            EnumSet.of(Movement.Procedure.CORRECTION, Movement.Procedure.SETTLEMENT, Movement.Procedure.BRAND_ORDER);

    private final PlannedGoodsReader plannedGoodsReader;
    private final EnabledPackCache enabledPackCache;
    private final PackCaller packCaller;
    private final CodeLookup codeLookup;
    private final OnwardMovementCheck onwardMovementCheck;

    @Inject
    PackRule(
            PlannedGoodsReader plannedGoodsReader,
            EnabledPackCache enabledPackCache,
            PackCaller packCaller,
            CodeLookup codeLookup,
            OnwardMovementCheck onwardMovementCheck) {
        this.onwardMovementCheck = onwardMovementCheck;
        this.codeLookup = codeLookup;
        this.plannedGoodsReader = plannedGoodsReader;
        this.enabledPackCache = enabledPackCache;
        this.packCaller = packCaller;
    }

    @Override
    public Stage stage() {
        return Stage.PACKS;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return !NOT_ASKED.contains(procedure) && act != AuthorisableAct.STOCK;
    }

    @Override
    public boolean seesEachRequestAlone(Set<OrganisationId> brands) {
        return brands.stream()
                .map(enabledPackCache::of)
                .anyMatch(packs ->
                        !packs.enabled().isEmpty() || !packs.retaining().isEmpty());
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return judge(self, movement).refusals();
    }

    @Override
    public MovementRuleResult judge(OrganisationId self, Movement movement) {
        PackRuleFindings judgement =
                new PackRuleFindings(movement, packCaller, onwardMovementCheck, codeLookup::isGuessable);
        for (SelectionBrandShare share : movement.shares()) {
            BrandPacks brand = enabledPackCache.of(share.party().tenant());
            brand.missing().stream()
                    .filter(missing -> missing.enabled()
                            && missing.stopOnFailure()
                            && !movement.input().alreadyHappened())
                    .forEach(judgement::refuseFor);
            Optional<BrandOwnRulePack> own = Optional.of(brand.own()).filter(rules -> areAsked(rules, movement));
            List<EnabledPack> retaining =
                    OnwardMovementCheck.isPossible(movement, share) ? brand.retaining() : List.of();
            judgement.add(
                    share,
                    brand.enabled().isEmpty() && own.isEmpty() && retaining.isEmpty()
                            ? PlannedGoodsReader.Found.NONE
                            : plannedGoodsReader.of(self, movement, share, own, retaining));
        }
        return judgement.ruling();
    }

    /** What a gate sends back has never come in, so no rule for shipments may keep it there. */
    private static boolean areAsked(BrandOwnRulePack rules, Movement movement) {
        return switch (movement.act()) {
            case OBSERVE -> !rules.file().steps().isEmpty();
            case ASSEMBLE -> rules.concerns("assemble") || rules.concerns("build-in");
            case DISASSEMBLE -> rules.concerns("disassemble") || rules.concerns("take-out");
            case SHIP -> movement.procedure() != Movement.Procedure.GATE && rules.concerns("ship");
            default -> rules.concerns(movement.act().written());
        };
    }
}
