package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.custody.RecalledGoods;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Recalled goods cannot be sold. */
@ApplicationScoped
class RecallRule implements MovementRule {
    private final RecalledGoods recalled;
    private final Projector projector;

    @Inject
    RecallRule(RecalledGoods recalled, Projector projector) {
        this.recalled = recalled;
        this.projector = projector;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, String act) {
        return act.equals("sell");
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        if (recalled(self, movement).isEmpty()) {
            return List.of();
        }
        // the recall may have been lifted, and the brand's read model may not know it yet
        movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .forEach(projector::follow);
        return BlockedGoods.refusals(recalled(self, movement));
    }

    private List<BlockedGoods> recalled(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .flatMap(share -> recalled.among(self, share).stream())
                .toList();
    }
}
