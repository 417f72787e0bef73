package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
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

    /** Whether a shipment stays with its sender or goes back. Judged in the brand's read model, which has every step. */
    boolean isBack(ItemRangeOrUnit goods, String sender, String addressee) {
        if (addressee.isEmpty()
                || addressee.equals(sender)
                || readModelQueries
                        .batch(goods.ref())
                        .filter(batch -> batch.brand().equals(addressee))
                        .isPresent()) {
            return true;
        }
        Map<String, Long> firstSteps = movementStepQueries.firstCustodyByParty(
                goods.ref(), new ItemStateRun.Span(goods.first(), goods.last()));
        return firstSteps.getOrDefault(addressee, Long.MAX_VALUE) < firstSteps.getOrDefault(sender, Long.MAX_VALUE);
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
