package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Items that a manufacturer has taken over come back only when it ships them back, or their maker voids the supply. Otherwise they would be in stock twice. */
@ApplicationScoped
class SuppliedGoodsRule implements MovementRule {
    private final Databases databases;
    private final SupplyLinkRepository supplyLinkRepository;

    @Inject
    SuppliedGoodsRule(Databases databases, SupplyLinkRepository supplyLinkRepository) {
        this.databases = databases;
        this.supplyLinkRepository = supplyLinkRepository;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.RETURN || act == AuthorisableAct.CORRECT;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(movement.shares().stream()
                .flatMap(share -> share.items().stream()
                        .flatMap(items -> supplied(share.party().tenant(), items).stretches().stream()))
                .map(some -> MovementObstacle.of(
                        MovementRefusalReason.SUPPLIED,
                        ItemRangeOrUnit.items(some.ref(), some.first(), some.last()),
                        ""))
                .toList());
    }

    private ItemSet supplied(OrganisationId brand, BatchItems items) {
        IndexSpan span = new IndexSpan(
                items.ranges().ranges().getFirst().first(), items.ranges().last());
        return ItemSet.of(
                        new BatchRef(items.batch()),
                        databases.readOnly(
                                brand, () -> supplyLinkRepository.supplied(new BatchRef(items.batch()), span)))
                .and(ItemSet.ofItems(List.of(items)));
    }
}
