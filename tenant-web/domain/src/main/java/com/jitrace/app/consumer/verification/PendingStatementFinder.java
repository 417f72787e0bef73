package com.jitrace.app.consumer.verification;

import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.Ownership;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Recalling;
import com.jitrace.chain.entry.Scope;
import com.jitrace.chain.entry.Statement;
import java.util.List;
import java.util.Set;

/**
 * Finds the statements about one item that are not certified yet.
 *
 * @param units the unit that contains it, and those around that
 * @param lot id of its lot, or ""
 */
record PendingStatementFinder(String ref, int index, String productId, String lot, Set<String> units) {
    /** The acts of those statements that concern the item, in their order. */
    List<String> among(List<Statement> statements) {
        return statements.stream().filter(this::isMeant).map(Statement::type).toList();
    }

    private boolean isMeant(Statement statement) {
        if (statement instanceof Movement movement) {
            return movement.goods() instanceof Goods.OfUnit unit
                    ? units.contains(unit.unit())
                    : isIn(((Goods.Loose) movement.goods()).items());
        } else if (statement instanceof Packing packing) {
            return isIn(packing.contents().items())
                    || packing.contents().units().stream().anyMatch(units::contains);
        } else if (statement instanceof Recalling recalling) {
            return isIn(recalling.scope());
        } else if (statement instanceof Ownership ownership) {
            return ownership.item().equals(new ItemName(ref, index));
        }
        return false;
    }

    private boolean isIn(Scope scope) {
        if (scope instanceof Scope.OfProduct product) {
            return product.product().equals(productId);
        } else if (scope instanceof Scope.OfBatch batch) {
            return batch.batch().equals(ref);
        } else if (scope instanceof Scope.OfLot other) {
            return other.lot().equals(lot);
        } else if (scope instanceof Scope.OfUnit unit) {
            return units.contains(unit.unit());
        }
        return isIn(((Scope.OfItems) scope).items());
    }

    private boolean isIn(List<BatchItems> items) {
        return items.stream()
                .filter(ofBatch -> ofBatch.batch().equals(ref))
                .flatMap(ofBatch -> ofBatch.ranges().ranges().stream())
                .anyMatch(range -> range.first() <= index && index <= range.last());
    }
}
