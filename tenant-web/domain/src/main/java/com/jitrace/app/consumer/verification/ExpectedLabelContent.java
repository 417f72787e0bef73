package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.lot.LotDates;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * What should be printed on an item.
 *
 * @param asReleased the product's data at the item's release, if the brand has replaced some of them since
 * @param today at the item's last place
 * @param possibleRecalls where the item is not looked up: those that the consumer must compare with it
 */
public record ExpectedLabelContent(
        LotDates days, Optional<ProductData> asReleased, LocalDate today, List<RecallInForce> possibleRecalls) {
    public static final ExpectedLabelContent NONE =
            new ExpectedLabelContent(LotDates.NONE, Optional.empty(), LocalDate.EPOCH);

    public ExpectedLabelContent(LotDates days, Optional<ProductData> asReleased, LocalDate today) {
        this(days, asReleased, today, List.of());
    }

    public boolean isExpired() {
        return days.isExpiredOn(today);
    }

    Optional<LocalDate> passedBestBefore() {
        return days.bestBefore().filter(today::isAfter);
    }
}
