package com.jitrace.app.web.console.file;

import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.organisation.job.Job;
import java.util.Optional;

/** What the page of an uploaded file shows. */
sealed interface FileImportState {
    record Unknown() implements FileImportState {}

    /** A job unpacks the ZIP file that came with the file, or checks a large file. */
    record Waiting(StagedFile file, Job job) implements FileImportState {}

    /**
     * A large file has no preview, because it cannot be read or its check ended early.
     *
     * @param reason "" if only the check is due
     */
    record Unchecked(StagedFile file, String reason) implements FileImportState {}

    /**
     * @param refusal why a job did not commit the file, or ""
     * @param checkedAt the time of a stored preview; empty for one that was just made
     */
    record Open(StagedFile file, ImportPreview preview, String refusal, Optional<Long> checkedAt)
            implements FileImportState {}

    record Committed(ImportResult.Receipt receipt) implements FileImportState {}
}
