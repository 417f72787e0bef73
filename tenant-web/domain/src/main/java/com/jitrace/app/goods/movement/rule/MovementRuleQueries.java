package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** Reads what the rules of a movement ask about products, lots and the earlier way of goods. */
@Dependent
class MovementRuleQueries {

    private final Session session;
    private final MovementItemRunQueries movementItemRunQueries;
    private final ReadModelQueries readModelQueries;
    private final MovementStepQueries movementStepQueries;

    @Inject
    MovementRuleQueries(
            Session session,
            MovementItemRunQueries movementItemRunQueries,
            ReadModelQueries readModelQueries,
            MovementStepQueries movementStepQueries) {
        this.session = session;
        this.movementItemRunQueries = movementItemRunQueries;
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

    boolean hasExpiredLot(SelectionBrandShare share, LocalDate day) {
        Sql anyExpired = Sql.of(
                "SELECT EXISTS (SELECT 1 FROM production_lot WHERE product_id IN (?) AND expires_on <> '' AND expires_on < ?)",
                share.products(),
                day.toString());
        return anyExpired.number(session) == 1;
    }

    List<String> pastExpiryDays(Set<String> products, LocalDate day, List<BatchItems> items) {
        return Sql.of(
                        "SELECT DISTINCT l.expires_on FROM production_lot l WHERE l.product_id IN (?) AND l.expires_on <> '' AND l.expires_on < ? AND ?",
                        products,
                        day.toString(),
                        ItemQueries.lotHasItemsIn(
                                "l.id", items.stream().map(BatchItems::batch).toList()))
                .texts(session);
    }

    List<ItemRangeOrUnit> goodsExpiringOn(SelectionBrandShare share, String expiry) {
        return movementItemRunQueries.releasedWhere(
                List.of(share), Sql.of("r.lot IN (SELECT id FROM production_lot WHERE expires_on = ?)", expiry));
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
