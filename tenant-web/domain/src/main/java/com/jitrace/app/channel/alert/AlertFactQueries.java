package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.tenancy.Sql;

/** What this package reads from the tables of others. */
final class AlertFactQueries {

    private AlertFactQueries() {}

    static Sql condition(AlertFilter filter, String account) {
        String anywhere = Sql.containing(filter.text());
        return Sql.of(filter.open() ? "a.closed_as = 0" : "a.closed_as > 0")
                .andIf(
                        filter.kind().isPresent(),
                        "a.kind = ?",
                        filter.kind().map(AlertKind::name).orElse(""))
                .andIf(!filter.partner().isEmpty(), "a.partner = ?", Sql.ascii(filter.partner()))
                .andIf(
                        filter.assignee() != AlertFilter.Assignee.ANYONE,
                        "a.assignee = ?",
                        filter.assignee() == AlertFilter.Assignee.ME ? account : "")
                .andIf(
                        !filter.text().isEmpty(),
                        "a.product_id IN (SELECT id FROM product WHERE name LIKE ?) OR a.partner IN (SELECT party_id FROM partner WHERE CONCAT(name, ' ', number) LIKE ?)"
                                + " OR a.kind IN ('TEST_PURCHASE', 'SHOP_VISIT') AND SUBSTRING(a.subject, 34) COLLATE utf8mb4_unicode_ci LIKE ?"
                                + " OR a.lot COLLATE utf8mb4_unicode_ci LIKE ? OR a.ref = ? OR CONCAT(a.ref, '/', a.item_index) = ?",
                        anywhere,
                        anywhere,
                        anywhere,
                        anywhere,
                        Sql.ascii(filter.text()),
                        Sql.ascii(filter.text()));
    }
}
