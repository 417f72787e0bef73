package com.jitrace.app.consumer.report;

import java.util.List;
import java.util.Optional;

/**
 * A report with its verdict and photos.
 *
 * @param answered empty when it was not stored, or is erased
 * @param photos in the order of their upload
 */
public record ReportWithAttachments(
        ProblemReport report, Optional<ReportedVerdict> answered, List<ReportPhoto> photos) {
    public ReportWithAttachments {
        photos = List.copyOf(photos);
    }
}
