package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.tenancy.Sql;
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

    Sql condition(String account) {
        String anywhere = Sql.containing(text);
        return Sql.of(open ? "a.closed_as = 0" : "a.closed_as > 0")
                .andIf(kind.isPresent(), "a.kind = ?", kind.map(AlertKind::name).orElse(""))
                .andIf(!partner.isEmpty(), "a.partner = ?", Sql.ascii(partner))
                .andIf(assignee != Assignee.ANYONE, "a.assignee = ?", assignee == Assignee.ME ? account : "")
                .andIf(
                        !text.isEmpty(),
                        "a.product_id IN (SELECT id FROM product WHERE name LIKE ?) OR a.partner IN (SELECT party_id FROM partner WHERE CONCAT(name, ' ', number) LIKE ?)"
                                + " OR a.kind IN ('TEST_PURCHASE', 'SHOP_VISIT') AND SUBSTRING(a.subject, 34) COLLATE utf8mb4_unicode_ci LIKE ?"
                                + " OR a.lot COLLATE utf8mb4_unicode_ci LIKE ? OR a.ref = ? OR CONCAT(a.ref, '/', a.item_index) = ?",
                        anywhere,
                        anywhere,
                        anywhere,
                        anywhere,
                        Sql.ascii(text),
                        Sql.ascii(text));
    }

    Sql orderBy() {
        return Sql.of("ORDER BY " + order.columns);
    }
}
