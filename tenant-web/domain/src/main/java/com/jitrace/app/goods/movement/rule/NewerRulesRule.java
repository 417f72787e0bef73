package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Refuses what an older node of the network would take for a corrupt block, until the operators have raised the chain's rules. */
@ApplicationScoped
class NewerRulesRule implements MovementRule {
    private final ChainRulesVersion rules;
    private final Databases databases;
    private final ReadModelQueries readModelQueries;

    @Inject
    NewerRulesRule(ChainRulesVersion rules, Databases databases, ReadModelQueries readModelQueries) {
        this.rules = rules;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
    }

    @Override
    public Stage stage() {
        return Stage.ROUTE;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return !rules.haveBrandPowers()
                && (procedure == Movement.Procedure.BRAND_ORDER
                        || Set.of(AuthorisableAct.ASSEMBLE, AuthorisableAct.DISASSEMBLE)
                                .contains(act));
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        if (movement.procedure() == Movement.Procedure.BRAND_ORDER) {
            return List.of(new MovementRefusal("", ChainRulesVersion.TOO_OLD));
        }
        BatchItems item = movement.shares().getFirst().items().getFirst();
        boolean sold = databases
                .inTransaction(
                        self,
                        () -> readModelQueries.state(
                                new BatchRef(item.batch()), item.ranges().last()))
                .status()
                .equals(ItemState.SOLD);
        return sold ? List.of(new MovementRefusal("", "assembly.repair-too-early")) : List.of();
    }
}
