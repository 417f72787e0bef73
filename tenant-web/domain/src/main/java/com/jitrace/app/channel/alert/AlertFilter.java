package com.jitrace.app.channel.alert;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which alerts a list shows.
 *
 * @param partner a party's id, or ""
 * @param text in the name of the product, partner or visited seller, the lot, or the name of the item like "7F3KQ/12"; or ""
 */
public record AlertFilter(
        boolean open, Optional<AlertKind> kind, String partner, Assignee assignee, String text, Order order) {
    public static final AlertFilter OPEN =
            new AlertFilter(true, Optional.empty(), "", Assignee.ANYONE, "", Order.STRONGEST);

    public enum Assignee {
        ANYONE,
        ME,
        NOBODY
    }

    public enum Order {
        /** Among equally strong ones, by their likely harm. */
        STRONGEST(Stream.of(AlertKind.values())
                .map(kind -> " WHEN '" + kind + "' THEN " + kind.likelyHarm())
                .collect(Collectors.joining("", "a.strength DESC, CASE a.kind", " END DESC, a.times DESC, a.id DESC"))),
        NEWEST("a.changed_at DESC, a.id DESC");

        final String columns;

        Order(String columns) {
            this.columns = columns;
        }
    }
}
