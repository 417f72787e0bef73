package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import java.time.LocalDate;
import java.util.Optional;

/**
 * The warranty of a sold item.
 *
 * @param until its last day
 * @param byBuyersWord whether no shop recorded the day of the sale
 */
public record Warranty(LocalDate from, LocalDate until, String terms, boolean byBuyersWord) {

    /** By the terms at the time of its sale. A product's first terms also cover earlier sales. */
    static Optional<Warranty> of(WarrantyRepository warrantyRepository, OwnableItem item) {
        Verdict verdict = item.verdict();
        long soldAt = verdict.events().stream()
                .filter(event -> !event.prior().status().equals(ItemState.SOLD))
                .mapToLong(ItemJourneyStep::happenedAt)
                .max()
                .orElse(0);
        Optional<WarrantyRepository.Offer> offer = verdict.productAsReleased()
                .flatMap(Warranty::monthsOfPack)
                .map(months -> new WarrantyRepository.Offer(months, "", 0))
                .or(() -> warrantyRepository.offersOf(item.issued().productId()).stream()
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
