package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.organisation.event.DomainEvent;
import java.time.Duration;
import java.util.Optional;

/**
 * An item was registered with its hidden code, after somebody checked it far from its record. A copier can read the right city on the page.
 *
 * @param check has the place of that check in place of the buyer's
 */
public record ClaimedAfterDistantCheckEvent(SuspiciousOwnerClaimEvent check) implements DomainEvent {
    public static final String TYPE = "private.registered-after-far-check";

    /** After that, a sold item can have travelled anywhere. */
    private static final Duration SINCE_SALE_MAX = Duration.ofHours(12);

    static Optional<ClaimedAfterDistantCheckEvent> of(OwnableItem item, CheckHistory history) {
        if (item.recordedSale()
                .filter(sale -> item.now() - sale.happenedAt() > SINCE_SALE_MAX.toMillis())
                .isPresent()) {
            return Optional.empty();
        }
        return history.regions().stream()
                .flatMap(place -> SuspiciousOwnerClaimEvent.of(item.checked(), item.sequence(), place).stream())
                .findFirst()
                .map(ClaimedAfterDistantCheckEvent::new);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return check.key();
    }
}
