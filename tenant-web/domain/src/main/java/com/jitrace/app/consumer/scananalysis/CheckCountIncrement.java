package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.CheckLocation;

/** What a visit adds to an item's counts. Regions are those that the consumer named, in ISO 3166-2. */
public sealed interface CheckCountIncrement {
    /** The region that the consumer named, or "". */
    String region();

    /** One more check, with a region or "". */
    record Reader(String region) implements CheckCountIncrement {}

    /** A check that was counted without a region has got one. */
    record Placed(String region) implements CheckCountIncrement {}

    /** A check that was counted at one place has got another. The score keeps the first region. */
    record Corrected(String region, CheckLocation before) implements CheckCountIncrement {}

    /** A hidden code was typed that suggests a copy. */
    enum HiddenCode implements CheckCountIncrement {
        /** It is right, but the item has an owner, or somebody else has opened it. */
        SECOND_CLAIM,
        WRONG;

        @Override
        public String region() {
            return "";
        }
    }
}
