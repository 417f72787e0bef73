package com.jitrace.app.consumer.report;

/**
 * Which reports a list shows; "" leaves a part open.
 *
 * @param status name of a {@link ReportStatus}
 * @param kind name of a {@link ReportKind}
 * @param text found in the reference, the code, the consumer's words, the shop, the city or the product's name
 */
public record ReportFilter(String status, String kind, String productId, String text) {
    public static final ReportFilter ALL = new ReportFilter("", "", "", "");
}
