package com.jitrace.app.consumer.report;

import com.jitrace.app.identifier.ProductId;

/**
 * Which reports a list shows; "" leaves a part open.
 *
 * @param status name of a {@link ProblemReportStatus}
 * @param kind name of a {@link ProblemReportKind}
 * @param text found in the reference, the code, the consumer's words, the shop, the city or the product's name
 */
public record ProblemReportFilter(String status, String kind, ProductId productId, String text) {
    public static final ProblemReportFilter ALL = new ProblemReportFilter("", "", ProductId.NONE, "");
}
