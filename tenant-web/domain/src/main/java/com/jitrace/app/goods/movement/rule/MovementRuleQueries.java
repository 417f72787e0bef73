package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import org.hibernate.Session;

/** Reads what the rules of a movement ask about products and the earlier way of goods. */
@Dependent
class MovementRuleQueries {

    private final Session session;
    private final ReadModelQueries readModelQueries;
    private final MovementStepQueries movementStepQueries;

    @Inject
    MovementRuleQueries(Session session, ReadModelQueries readModelQueries, MovementStepQueries movementStepQueries) {
        this.session = session;
        this.readModelQueries = readModelQueries;
        this.movementStepQueries = movementStepQueries;
    }

    /** Whether a shipment stays with its sender or takes each item back to an earlier holder. Judged in the brand's read model, which has every step. */
    boolean isBack(ItemRangeOrUnit goods, PartyId sender, PartyId addressee) {
        if (addressee.isEmpty()
                || addressee.equals(sender)
                || readModelQueries
                        .batch(goods.ref())
                        .filter(batch -> batch.brand().equals(addressee))
                        .isPresent()) {
            return true;
        }
        BitSet hadBySender = new BitSet();
        BitSet back = new BitSet();
        for (MovementStepQueries.Custody got : movementStepQueries.custody(
                goods.ref(), new IndexSpan(goods.first(), goods.last()), List.of(sender, addressee))) {
            BitSet items = new BitSet();
            items.set(got.firstIndex(), got.lastIndex() + 1);
            items.andNot(hadBySender);
            (got.author().equals(sender) ? hadBySender : back).or(items);
        }
        return back.nextClearBit(goods.first()) > goods.last();
    }

    List<String> withdrawnNames(Movement movement) {
        Sql names = Sql.of(
                "SELECT name FROM product WHERE withdrawn = 1 AND id IN (?)",
                movement.shares().stream()
                        .flatMap(share -> share.products().stream())
                        .distinct()
                        .toList());
        return names.texts(session);
    }
}
