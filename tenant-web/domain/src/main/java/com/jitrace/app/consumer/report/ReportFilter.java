package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.tenancy.Sql;

/**
 * Which reports a list shows; "" leaves a part open.
 *
 * @param status name of a {@link ReportStatus}
 * @param kind name of a {@link ReportKind}
 * @param text found in the reference, the code, the consumer's words, the shop, the city or the product's name
 */
public record ReportFilter(String status, String kind, String productId, String text) {
    public static final ReportFilter ALL = new ReportFilter("", "", "", "");

    /** On the report {@code r}. */
    Sql condition() {
        String words = Sql.containing(text);
        return Sql.of("TRUE")
                .andIf(!status.isEmpty(), "r.status = ?", Sql.ascii(status))
                .andIf(!kind.isEmpty(), "r.kind = ?", Sql.ascii(kind))
                .andIf(!productId.isEmpty(), "r.product_id = ?", Sql.ascii(productId))
                .andIf(
                        !text.isEmpty(),
                        "r.reference = ? OR CONCAT_WS(' ', r.serial, r.details, r.shop, r.city) LIKE ?"
                                + " OR r.product_id IN (SELECT id FROM product WHERE name LIKE ?)",
                        Sql.ascii(text),
                        words,
                        words);
    }
}
