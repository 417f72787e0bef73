package com.jitrace.app.goods.custody;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * This organisation tried to receive or sell goods that it neither has nor expects. Their brand is told.
 *
 * @param act receive or sell
 * @param place ISO 3166-2 region, or ""
 * @param units the numbers on the labels of cases and pallets
 * @param day days since 1970, UTC; the same attempt is published once a day
 */
public record UnheldGoodsAttemptEvent(String act, String place, List<Items> items, List<String> units, long day)
        implements DomainEvent {
    public static final String TYPE = "goods.attempt-refused";

    /** The items {@code first} to {@code last} of a batch. */
    public record Items(String batch, int first, int last) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        String goods = items.stream()
                .map(some -> some.batch() + "/" + some.first() + "-" + some.last())
                .collect(Collectors.joining(" "));
        return Hash.over(String.join("\n", act, place, goods, String.join(" ", units))
                                .getBytes(StandardCharsets.UTF_8))
                        .hex()
                + " " + day;
    }
}
