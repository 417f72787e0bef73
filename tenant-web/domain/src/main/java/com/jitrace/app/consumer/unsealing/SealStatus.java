package com.jitrace.app.consumer.unsealing;

import java.util.Optional;

/**
 * What is known of an item's cap or seal.
 *
 * @param watched whether its product's hidden codes mean "opened"
 */
public record SealStatus(boolean watched, Optional<ItemUnsealing> unsealing) {

    public static final SealStatus UNWATCHED = new SealStatus(false, Optional.empty());

    /** Whether the next use of the hidden code is the first. */
    public boolean isIntact() {
        return watched && unsealing.isEmpty();
    }
}
