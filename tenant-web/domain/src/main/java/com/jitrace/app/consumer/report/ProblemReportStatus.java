package com.jitrace.app.consumer.report;

/** The status of a report; the key of the text is {@code report.status.<name>}. */
public enum ProblemReportStatus {
    /** Not handled yet. */
    NEW,
    /** A user of the organisation is handling it. */
    OPEN,
    /** Answered and closed; the consumer's contact data are deleted. */
    CLOSED
}
