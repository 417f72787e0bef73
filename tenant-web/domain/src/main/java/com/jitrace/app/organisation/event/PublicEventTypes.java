package com.jitrace.app.organisation.event;

import com.jitrace.chain.entry.Statement;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of events that programs can ask for. A misspelt one would match nothing, so it is refused. */
public final class PublicEventTypes {
    private static final Set<String> ALL = Stream.concat(
                    Statement.types().stream().map("entry."::concat),
                    Stream.of(
                            "alert.raised",
                            "capture.ended",
                            "case.assigned",
                            "case.decided",
                            "case.question-answered",
                            "case.question-asked",
                            "check.code-suspected",
                            "check.goods-sighted",
                            "check.tag-doubted",
                            "delivery.report-changed",
                            "delivery.report-received",
                            "despatch.announced",
                            "despatch.differs",
                            "despatch.mended",
                            "exchange.failed",
                            "goods.attempt-refused",
                            "installation.restored",
                            "item.opened",
                            "item.opened-withdrawn",
                            "job.ended",
                            "ownership.dispute-opened",
                            "ownership.registered-far-away",
                            "ownership.registered-unreleased",
                            "pack.finding",
                            "part-order.cancelled",
                            "part-order.placed",
                            "part-order.promised",
                            "part.came-twice",
                            "part.codes-drawn",
                            "part.codes-granted",
                            "part.hold-changed",
                            "partnership.changed",
                            "print-order.changed",
                            "quality.claim-answered",
                            "quality.claim-sent",
                            "quality.notice-changed",
                            "quality.notice-given",
                            "quality.notice-received",
                            "report.closed",
                            "report.received",
                            "service.recorded",
                            "sites.changed",
                            "submission.held",
                            "submission.refused",
                            "supply.consent-changed",
                            "supply.customer-recalled",
                            "supply.failed",
                            "supply.links-changed",
                            "voucher.given",
                            "vouchers.used-up"))
            .collect(Collectors.toUnmodifiableSet());

    private PublicEventTypes() {}

    public static Set<String> all() {
        return ALL;
    }

    /** Whether a name, or a pattern like {@code entry.*}, stands for this type. */
    public static boolean matches(String pattern, String type) {
        return pattern.endsWith("*")
                ? type.startsWith(pattern.substring(0, pattern.length() - 1))
                : pattern.equals(type);
    }
}
