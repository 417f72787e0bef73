package com.jitrace.app.channel.flow;

import com.jitrace.app.identifier.ProductId;
import java.util.Locale;

/**
 * Which checks are summed up.
 *
 * @param days so many up to today (UTC)
 * @param product its id, or ""
 * @param partner the party that held the items, or ""
 * @param place ISO 3166 country or region of the checks, or ""
 */
public record ChannelMapFilter(int days, ProductId product, String partner, String place) {
    public static final int USUAL_DAYS = 30;
    public static final int DAYS_MAX = 366;

    public ChannelMapFilter {
        if (days < 1 || days > DAYS_MAX) {
            throw new IllegalArgumentException("a period has 1 to " + DAYS_MAX + " days, not " + days);
        }
        place = place.toUpperCase(Locale.ROOT);
    }
}
