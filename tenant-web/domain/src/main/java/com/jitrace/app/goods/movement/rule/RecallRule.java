package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.custody.RecalledGoodsService;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.RecallCache;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recalled goods cannot be sold, and are shipped only back: to their brand, their maker, a party that had them before, or another site of their holder. */
@ApplicationScoped
class RecallRule implements MovementRule {
    private final RecalledGoodsService recalledGoodsService;
    private final Projector projector;
    private final SelectionResolver resolver;
    private final Databases databases;
    private final RecallCache recallCache;
    private final MovementRuleQueries movementRuleQueries;

    @Inject
    RecallRule(
            RecalledGoodsService recalledGoodsService,
            Projector projector,
            SelectionResolver resolver,
            Databases databases,
            RecallCache recallCache,
            MovementRuleQueries movementRuleQueries) {
        this.recallCache = recallCache;
        this.resolver = resolver;
        this.databases = databases;
        this.recalledGoodsService = recalledGoodsService;
        this.projector = projector;
        this.movementRuleQueries = movementRuleQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.SELL
                || (act == AuthorisableAct.SHIP
                        && (procedure == Movement.Procedure.PLAIN || procedure == Movement.Procedure.BRAND_ORDER));
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        if (recalled(self, movement).isEmpty()) {
            return List.of();
        }
        // the recall may have been lifted, and the brand's read model may not know it yet
        movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .forEach(projector::follow);
        return MovementObstacle.refusals(recalled(self, movement));
    }

    private List<MovementObstacle> recalled(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .filter(this::mayBeRecalled)
                .flatMap(share -> movement.act() == AuthorisableAct.SELL
                        ? recalledGoodsService.among(self, share).stream()
                        : goingOn(self, share, movement.addressee()))
                .toList();
    }

    private boolean mayBeRecalled(SelectionBrandShare share) {
        return databases.readOnly(
                share.party().tenant(),
                () -> recallCache.anyInForce(
                        share.products(),
                        share.items().stream().map(BatchItems::batch).collect(Collectors.toSet())));
    }

    private Stream<MovementObstacle> goingOn(OrganisationId self, SelectionBrandShare share, String addressee) {
        if (addressee.isEmpty() || addressee.equals(share.party().id())) {
            return Stream.empty();
        }
        return resolver.opened(self, share).stream()
                .flatMap(items -> recalledGoodsService.among(self, items).stream())
                .filter(one -> !databases.inTransaction(
                        share.party().tenant(),
                        () -> movementRuleQueries.isBack(
                                one.goods(), share.party().id(), addressee)))
                .map(one ->
                        new MovementObstacle(MovementRefusalReason.ONLY_BACK, one.goods(), one.other(), one.remedy()));
    }
}
