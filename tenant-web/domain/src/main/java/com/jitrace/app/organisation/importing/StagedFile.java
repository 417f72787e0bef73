package com.jitrace.app.organisation.importing;

import com.jitrace.app.table.ColumnChoices;
import java.util.List;
import java.util.Optional;

/**
 * An uploaded file without its rows.
 *
 * @param fileHash SHA-256, hex
 * @param job the last one that was started for it, or ""
 * @param recorded the rows that are written so far; for movements the items
 * @param leftOut the rows that the commit skipped; the first below the header is 1
 */
public record StagedFile(
        String id,
        String kind,
        ImportOptions options,
        String fileHash,
        ColumnChoices choices,
        String createdBy,
        Stage stage,
        String job,
        int recorded,
        List<Long> submissions,
        List<Integer> leftOut) {

    public enum Stage {
        /** Only its bytes are stored, for a job to read. */
        UNREAD,
        OPEN,
        RUNNING,
        RECORDED
    }

    Optional<String> commitKey(Importer importer) {
        return importer.recordedOnceAs(options).map(name -> name + ":" + fileHash);
    }
}
