package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import java.time.LocalDate;
import java.util.Optional;
import org.hibernate.Session;

/**
 * The warranty of a sold item.
 *
 * @param until its last day
 * @param byBuyersWord whether no shop recorded the day of the sale
 */
public record Warranty(LocalDate from, LocalDate until, String terms, boolean byBuyersWord) {
    private record Offer(int months, String terms, long setAt) {}

    /** By the terms at the time of its sale. A product's first terms also cover earlier sales. */
    static Optional<Warranty> of(Session session, OwnableItem item) {
        Verdict verdict = item.verdict();
        long soldAt = verdict.events().stream()
                .filter(event -> !event.prior().status().equals(ItemState.SOLD))
                .mapToLong(ItemEvent::happenedAt)
                .max()
                .orElse(0);
        Optional<Offer> offer = verdict.productAsReleased()
                .flatMap(Warranty::monthsOfPack)
                .map(months -> new Offer(months, "", 0))
                .or(() -> Sql.of(
                                "SELECT months, terms, set_at FROM warranty WHERE product_id = ? ORDER BY id",
                                item.issued().productId())
                        .list(session, row -> new Offer(row.getInt(1), row.getString(2), row.getLong(3)))
                        .stream()
                        .reduce((earlier, later) -> later.setAt() <= soldAt ? later : earlier));
        // the sale to a manufacturer starts none
        return verdict.sale()
                .filter(sale -> !item.checked().stage().equals(ItemState.CONSUMED))
                .map(sale -> LocalDate.parse(sale.day()))
                .flatMap(day -> offer.filter(one -> one.months() > 0)
                        .map(one -> new Warranty(
                                day, day.plusMonths(one.months()), one.terms(), verdict.isSoldByBuyersWord())));
    }

    /** A pack shows this field on the item's page, so the app must not name another period. */
    static Optional<Integer> monthsOfPack(ProductData product) {
        return product.attributes().entrySet().stream()
                .filter(field -> field.getKey().endsWith(".warranty-months")
                        && field.getValue().matches("[0-9]{1,3}"))
                .map(field -> Integer.valueOf(field.getValue()))
                .findFirst();
    }
}
