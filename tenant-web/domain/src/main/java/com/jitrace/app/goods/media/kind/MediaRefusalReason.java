package com.jitrace.app.goods.media.kind;

/** Why a file is refused; {@link #key()} is the key of its text. */
public enum MediaRefusalReason {
    /** Neither a PDF document nor an MP4 or WebM video. */
    UNKNOWN("file.unknown"),
    /** Too many bytes for its kind. */
    TOO_LARGE("file.too-large"),
    /** Its own tables refer to bytes after its end. */
    CUT_OFF("file.cut-off"),
    /** Further bytes after the end of the document or video, which could be another, hidden file. */
    TRAILING("file.trailing"),
    /** Its tables contradict each other. */
    DAMAGED("file.damaged"),
    /** A PDF that runs a script, starts a program, sends a form or carries a file that is not plain data. */
    ACTIVE("file.active"),
    /** A PDF whose check needs more memory or time than it may have. */
    TOO_COMPLEX("file.too-complex"),
    /** A PDF that opens only with a password. */
    LOCKED("file.locked"),
    /** A video with the place where it was filmed. */
    PLACE("file.place");

    private final String key;

    MediaRefusalReason(String key) {
        this.key = key;
    }

    public String key() {
        return key;
    }
}
