package com.jitrace.app.consumer.report;

/**
 * A photo of a report, re-encoded so that only the pixels of the upload remain.
 *
 * @param hash the SHA-256 of the content, as 64 hex digits
 * @param content a JPEG
 */
@SuppressWarnings("ArrayRecordComponent") // photos are never compared
public record ReportPhoto(String hash, byte[] content) {
    public ReportPhoto {
        content = content.clone();
    }

    @Override
    public byte[] content() {
        return content.clone();
    }
}
