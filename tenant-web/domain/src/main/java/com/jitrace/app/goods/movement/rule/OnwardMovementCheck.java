package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Tells whether a movement takes goods onward: sells them, builds them in, or ships them otherwise than back. An unchecked item must not go so. */
@ApplicationScoped
class OnwardMovementCheck {

    private final Databases databases;
    private final MovementRuleQueries movementRuleQueries;

    @Inject
    OnwardMovementCheck(Databases databases, MovementRuleQueries movementRuleQueries) {
        this.databases = databases;
        this.movementRuleQueries = movementRuleQueries;
    }

    /** False if none of the share's goods can go onward, whoever has had them. */
    static boolean isPossible(Movement movement, SelectionBrandShare share) {
        return switch (movement.act()) {
            case SELL, SHIP -> true;
            case ASSEMBLE -> !share.equals(movement.shares().getFirst());
            default -> false;
        };
    }

    /** Call it outside transactions. */
    boolean takesOnward(Movement movement, SelectionBrandShare share, ItemRangeOrUnit items) {
        return isPossible(movement, share)
                && (movement.act() != AuthorisableAct.SHIP
                        || !databases.readOnly(
                                share.party().tenant(),
                                () -> movementRuleQueries.isBack(
                                        items, share.party().id(), movement.addressee())));
    }
}
