package com.jitrace.app.consumer.report;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The verdict at the time of a report; the row never changes. */
@Entity
@Table(name = "report_answer")
public class ReportVerdictSnapshot {
    @Id
    private String reportId;

    private String language;
    private String words;
    private byte[] bundle;

    @SuppressWarnings("NullAway.Init")
    protected ReportVerdictSnapshot() {}

    ReportVerdictSnapshot(String reportId, ReportedVerdict answered) {
        this.reportId = reportId;
        this.language = answered.language();
        this.words = answered.words();
        this.bundle = answered.bundle();
    }

    String reportId() {
        return reportId;
    }

    ReportedVerdict answered() {
        return new ReportedVerdict(language, words, bundle);
    }
}
