package com.jitrace.app.consumer.report;

import java.util.Arrays;
import java.util.Optional;

/** The kinds of problem; the key of the text is {@code report.kind.<name>}. */
public enum ProblemReportKind {
    /** The item differs from the photo or from the described signs. */
    DIFFERS,
    /** The same code is on another item, or the code looks copied. */
    COPIED,
    /** The seal or the packaging was opened. */
    OPENED,
    /** The item is offered as new although it is recorded as sold, recalled or not released. */
    OFFERED_WRONGLY,
    /** The seller is not among those that the brand names. */
    UNAUTHORISED_SELLER,
    /** The product itself is faulty. */
    FAULTY,
    /** The code was removed, or the item never had one. */
    CODE_MISSING,
    /** The link on the label leads to a domain that is not the service's or the brand's. */
    FOREIGN_LINK,
    OTHER;

    public static Optional<ProblemReportKind> named(String name) {
        return Arrays.stream(values()).filter(kind -> kind.name().equals(name)).findFirst();
    }
}
