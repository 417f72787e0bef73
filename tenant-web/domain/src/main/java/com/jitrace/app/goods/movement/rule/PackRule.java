package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.EnabledPacks;
import com.jitrace.app.extension.InstalledPacks;
import com.jitrace.app.extension.PackCalls;
import com.jitrace.app.extension.PackChoice;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.Ruling;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Asks the packs that the goods' brands have switched on. They cannot stop what mends a record or brings goods back to their brand by its order. */
@ApplicationScoped
class PackRule implements MovementRule {
    private static final Set<Movement.Procedure> NOT_ASKED =
            EnumSet.of(Movement.Procedure.CORRECTION, Movement.Procedure.SETTLEMENT, Movement.Procedure.BRAND_ORDER);

    private final PlannedGoods goods;
    private final InstalledPacks installed;
    private final EnabledPacks packs;
    private final PackCalls calls;
    private final CodeLookup codeLookup;

    @Inject
    PackRule(PlannedGoods goods, InstalledPacks installed, EnabledPacks packs, PackCalls calls, CodeLookup codeLookup) {
        this.codeLookup = codeLookup;
        this.goods = goods;
        this.installed = installed;
        this.packs = packs;
        this.calls = calls;
    }

    @Override
    public Stage stage() {
        return Stage.PACKS;
    }

    /** Plain movements can come with values or a business step, which must be refused also when no pack is installed. */
    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return procedure == Movement.Procedure.PLAIN
                || (!NOT_ASKED.contains(procedure)
                        && act != Act.STOCK
                        && !installed.all().isEmpty());
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return judge(self, movement).refusals();
    }

    @Override
    public Ruling judge(OrganisationId self, Movement movement) {
        PackJudgement judgement = new PackJudgement(movement, calls, codeLookup::isGuessable);
        for (BrandShare share : movement.shares()) {
            BrandPacks brand = packs.of(share.party().tenant());
            brand.missing().stream().filter(PackChoice::stopOnFailure).forEach(judgement::refuseFor);
            judgement.add(share, brand.enabled().isEmpty() ? PlannedGoods.Found.NONE : goods.of(self, movement, share));
        }
        return judgement.ruling();
    }
}
