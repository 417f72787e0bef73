package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Goods that are held, lost or stolen, or that contain held or recalled parts, are not sold, and are shipped only back. They can always be received
 * and returned.
 */
@ApplicationScoped
class StoppedGoodsRule implements MovementRule {

    private final Databases databases;
    private final SelectionResolver resolver;
    private final StoppedGoods stoppedGoods;
    private final MovementRuleQueries movementRuleQueries;

    @Inject
    StoppedGoodsRule(
            Databases databases,
            SelectionResolver resolver,
            StoppedGoods stoppedGoods,
            MovementRuleQueries movementRuleQueries) {
        this.databases = databases;
        this.resolver = resolver;
        this.stoppedGoods = stoppedGoods;
        this.movementRuleQueries = movementRuleQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.SELL
                || act == AuthorisableAct.ASSEMBLE
                || (act == AuthorisableAct.SHIP
                        && (procedure == Movement.Procedure.PLAIN || procedure == Movement.Procedure.BRAND_ORDER));
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(movement.shares().stream()
                .flatMap(share -> resolver.opened(self, share).stream())
                .flatMap(share -> databases.readOnly(share.party().tenant(), () -> obstacles(movement, share)).stream())
                .toList());
    }

    private List<MovementObstacle> obstacles(Movement movement, SelectionBrandShare share) {
        return stoppedGoods.among(share.items(), share.products()).stream()
                .filter(stop -> switch (movement.act()) {
                    // refusing it would not bring the goods back, but hide who has sold them; an alert tells the brand
                    case SELL ->
                        !movement.input().alreadyHappened() || stop.why() == MovementRefusalReason.BLOCKED_PARTS;
                    // a held item may be reworked, and the bench words the refusal of held parts itself
                    case ASSEMBLE -> stop.why() == MovementRefusalReason.LOST;
                    default ->
                        !movementRuleQueries.isBack(stop.goods(), share.party().id(), movement.addressee());
                })
                .toList();
    }
}
