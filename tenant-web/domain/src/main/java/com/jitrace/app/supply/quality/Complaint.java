package com.jitrace.app.supply.quality;

import java.util.List;

/** What a manufacturer has added to a notice while following it up. No other organisation reads it, except the files that are marked for suppliers. */
public record Complaint(
        ComplaintAssignment assignment,
        CorrectiveMeasures measures,
        List<QualityNoticeAddition> additions,
        List<QualityNoticeFile> files) {
    /** Without those of suppliers' answers. */
    public List<QualityNoticeFile> ownFiles() {
        return files.stream().filter(file -> file.claimId().isEmpty()).toList();
    }
}
