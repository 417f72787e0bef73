package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.goods.context.MissingPackFinder;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Goods do not go onward while a pack that would have to check them is not installed. */
@ApplicationScoped
class MissingPackRule implements MovementRule {

    private final Databases databases;
    private final EnabledPackCache enabledPackCache;
    private final SelectionResolver resolver;
    private final MissingPackFinder missingPackFinder;
    private final OnwardMovementCheck onwardMovementCheck;

    @Inject
    MissingPackRule(
            Databases databases,
            EnabledPackCache enabledPackCache,
            SelectionResolver resolver,
            MissingPackFinder missingPackFinder,
            OnwardMovementCheck onwardMovementCheck) {
        this.databases = databases;
        this.enabledPackCache = enabledPackCache;
        this.resolver = resolver;
        this.missingPackFinder = missingPackFinder;
        this.onwardMovementCheck = onwardMovementCheck;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return !PackRule.NOT_ASKED.contains(procedure);
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .filter(share -> OnwardMovementCheck.isPossible(movement, share)
                        && !enabledPackCache
                                .of(share.party().tenant())
                                .missing()
                                .isEmpty())
                .flatMap(share -> SelectionBrandShare.itemsOf(resolver.opened(self, share)).stream()
                        .flatMap(items -> refusals(movement, share, items)))
                .toList();
    }

    private Stream<MovementRefusal> refusals(Movement movement, SelectionBrandShare share, BatchItems items) {
        return databases
                .readOnly(
                        share.party().tenant(),
                        () -> missingPackFinder.among(new BatchRef(items.batch()), ItemStateRun.spansOf(items)))
                .stream()
                .map(waiting -> MovementObstacle.of(
                        MovementRefusalReason.PACK_MISSING,
                        ItemRangeOrUnit.items(
                                new BatchRef(items.batch()),
                                waiting.items().first(),
                                waiting.items().last()),
                        waiting.pack()))
                .filter(obstacle -> onwardMovementCheck.takesOnward(movement, share, obstacle.goods()))
                .map(MovementObstacle::refusal);
    }
}
