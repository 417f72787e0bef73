package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.lot.LotDays;
import java.time.LocalDate;
import java.util.Optional;

/**
 * What should be printed on an item.
 *
 * @param asReleased the product's data at the item's release, if the brand has replaced some of them since
 * @param today at the item's last place
 */
public record ItemLabel(LotDays days, Optional<ProductData> asReleased, LocalDate today) {
    public static final ItemLabel NONE = new ItemLabel(LotDays.NONE, Optional.empty(), LocalDate.EPOCH);

    public boolean isExpired() {
        return days.isExpiredOn(today);
    }

    Optional<LocalDate> passedBestBefore() {
        return days.bestBefore().filter(today::isAfter);
    }
}
