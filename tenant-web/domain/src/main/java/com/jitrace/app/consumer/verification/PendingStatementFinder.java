package com.jitrace.app.consumer.verification;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.RecallOrLiftStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.Statement;
import java.util.List;
import java.util.Set;

/**
 * Finds the statements about one item that are not certified yet.
 *
 * @param units the unit that contains it, and those around that
 * @param lot id of its lot, or ""
 */
record PendingStatementFinder(BatchRef ref, int index, ProductId productId, String lot, Set<String> units) {
    /** The acts of those statements that concern the item, in their order. */
    List<String> among(List<Statement> statements) {
        return statements.stream().filter(this::isMeant).map(Statement::type).toList();
    }

    private boolean isMeant(Statement statement) {
        if (statement instanceof MovementStatement movement) {
            return movement.goods() instanceof EventGoods.OfUnit unit
                    ? units.contains(unit.unit())
                    : isIn(((EventGoods.Loose) movement.goods()).items());
        } else if (statement instanceof PackingStatement packing) {
            return isIn(packing.contents().items())
                    || packing.contents().units().stream().anyMatch(units::contains);
        } else if (statement instanceof RecallOrLiftStatement recalling) {
            return isIn(recalling.scope());
        } else if (statement instanceof OwnershipStatement ownership) {
            return ownership.item().equals(new ItemReference(ref.value(), index));
        }
        return false;
    }

    private boolean isIn(RecallScope scope) {
        if (scope instanceof RecallScope.OfProduct product) {
            return product.product().equals(productId.value());
        } else if (scope instanceof RecallScope.OfBatch batch) {
            return batch.batch().equals(ref.value());
        } else if (scope instanceof RecallScope.OfLot other) {
            return other.lot().equals(lot);
        } else if (scope instanceof RecallScope.OfUnit unit) {
            return units.contains(unit.unit());
        }
        return isIn(((RecallScope.OfItems) scope).items());
    }

    private boolean isIn(List<BatchItems> items) {
        return items.stream()
                .filter(ofBatch -> ofBatch.batch().equals(ref.value()))
                .flatMap(ofBatch -> ofBatch.ranges().ranges().stream())
                .anyMatch(range -> range.first() <= index && index <= range.last());
    }
}
