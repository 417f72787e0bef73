package com.jitrace.app.organisation.storage;

/** Says what a stored file is to its owner. The names are stored, so a change needs a migration. */
public enum StoredFileKind {
    /** A document, video or attached picture. The owner's id is its own hash. */
    MEDIA_FILE,
    /** A picture for pages. The owner's id is its own hash. */
    PICTURE,
    /** The smaller version of a picture. The owner's id is the hash of the full picture. */
    THUMBNAIL,
    /** The owner's id is the number of the case. */
    CASE_PHOTO,
    /** The owner's id is that of the consumer's report. */
    REPORT_PHOTO,
    /** The verdict with its proof at the time of a report. The owner's id is that of the report. */
    REPORT_VERDICT,
    /** A compressed file that waits for its delivery. The owner's id is that of the route. */
    ROUTE_FILE
}
