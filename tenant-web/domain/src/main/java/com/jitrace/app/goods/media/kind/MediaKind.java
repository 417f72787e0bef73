package com.jitrace.app.goods.media.kind;

import java.util.Arrays;
import java.util.Optional;

/** The kinds of stored files. */
public enum MediaKind {
    PDF("PDF", "application/pdf", "pdf", 10L << 20),
    MP4("MP4", "video/mp4", "mp4", 50L << 20),
    WEBM("WebM", "video/webm", "webm", 50L << 20),
    /** Never stored as it was uploaded, but drawn again. */
    JPEG("JPEG", "image/jpeg", "jpg", 8L << 20);

    /** The largest file of any kind, bytes. */
    public static final long BYTES_MAX = 50L << 20;

    private final String label;
    private final String mediaType;
    private final String ending;
    private final long bytesMax;

    MediaKind(String label, String mediaType, String ending, long bytesMax) {
        this.label = label;
        this.mediaType = mediaType;
        this.ending = ending;
        this.bytesMax = bytesMax;
    }

    /** Its name in texts. */
    public String label() {
        return label;
    }

    /** IANA media type. */
    public String mediaType() {
        return mediaType;
    }

    /** File name extension. */
    public String ending() {
        return ending;
    }

    /** Largest file of this kind, bytes. */
    public long bytesMax() {
        return bytesMax;
    }

    public boolean isVideo() {
        return this == MP4 || this == WEBM;
    }

    /** The kind with this media type. */
    public static Optional<MediaKind> of(String mediaType) {
        return Arrays.stream(values())
                .filter(kind -> kind.mediaType.equals(mediaType))
                .findFirst();
    }
}
