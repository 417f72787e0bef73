package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * The first use of an item's hidden code.
 *
 * @param openedAt in milliseconds since 1970, or 0 if it is not known
 * @param openedOn the day at its place, ISO 8601; or ""
 * @param area a city, region or country; or ""
 * @param browserHash of the browser that was used, or ""
 */
public record ItemUnsealing(long openedAt, String openedOn, String area, String browserHash) {

    /** For so long, anybody who checks the item is taken to sit at the same table. */
    static final Duration RECENT = Duration.ofHours(12);

    /** Places are the centres of cities or regions, and an opened bottle may be taken home. */
    private static final int SAME_TABLE_KILOMETRES_MAX = 300;

    /** It differs for each item, so that the rows do not tell which items one person opened. */
    public static String hashOf(String browserSecret, String code) {
        return browserSecret.isEmpty()
                ? ""
                : Hash.over((code + " " + browserSecret).getBytes(StandardCharsets.UTF_8))
                        .hex();
    }

    public boolean isRecent(long now) {
        return now - openedAt < RECENT.toMillis();
    }

    /** Whether a consumer in this area cannot be at the same table. An unknown or a wide area is never far. */
    public boolean isFarFrom(String other) {
        return !area.isEmpty()
                && !other.isEmpty()
                && !AreaHierarchy.overlap(area, other)
                && AdministrativeDivisions.kilometres(area, other).orElse(0) > SAME_TABLE_KILOMETRES_MAX;
    }

    public boolean wasIn(String browserSecret, String code) {
        return !browserHash.isEmpty() && browserHash.equals(hashOf(browserSecret, code));
    }
}
