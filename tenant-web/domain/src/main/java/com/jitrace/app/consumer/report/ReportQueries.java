package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.tenancy.Sql;

/** What this package reads from the tables of others. */
final class ReportQueries {

    private ReportQueries() {}

    /** On the report {@code r}. */
    static Sql condition(ReportFilter filter) {
        String words = Sql.containing(filter.text());
        return Sql.of("TRUE")
                .andIf(!filter.status().isEmpty(), "r.status = ?", Sql.ascii(filter.status()))
                .andIf(!filter.kind().isEmpty(), "r.kind = ?", Sql.ascii(filter.kind()))
                .andIf(!filter.productId().isEmpty(), "r.product_id = ?", Sql.ascii(filter.productId()))
                .andIf(
                        !filter.text().isEmpty(),
                        "r.reference = ? OR CONCAT_WS(' ', r.serial, r.details, r.shop, r.city) LIKE ?"
                                + " OR r.product_id IN (SELECT id FROM product WHERE name LIKE ?)",
                        Sql.ascii(filter.text()),
                        words,
                        words);
    }
}
