package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.MediaKind;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An uploaded document or video, named by its SHA-256. Its content is a stored file. */
@Entity
@Table(name = "media_file")
public class MediaFile {
    @Id
    private String hash;

    private String mediaType;
    private long bytes;
    private String addedBy;
    private long addedAt;
    private long namedAt;
    private long keptAt;

    @SuppressWarnings("NullAway.Init")
    protected MediaFile() {}

    MediaFile(String hash, MediaKind kind, long bytes, String addedBy, long addedAt) {
        this.hash = hash;
        this.mediaType = kind.mediaType();
        this.bytes = bytes;
        this.addedBy = addedBy;
        this.addedAt = addedAt;
    }

    /** SHA-256 of the content, 64 hex digits. */
    public String hash() {
        return hash;
    }

    public MediaKind kind() {
        return MediaKind.of(mediaType).orElseThrow();
    }

    public long bytes() {
        return bytes;
    }

    String addedBy() {
        return addedBy;
    }

    /** Milliseconds since 1970, UTC. */
    public long addedAt() {
        return addedAt;
    }

    /** Whether a saved version of a product refers to it, or did so. Everyone may then read it. */
    public boolean isPublic() {
        return namedAt > 0;
    }

    /** Restarts the time after which an unused file is deleted. */
    void takenAgain(long now) {
        addedAt = now;
    }

    void name(long now) {
        if (!isPublic()) {
            namedAt = now;
        }
    }

    /** Whether a specification, a part's record, an attachment or a step refers to it. Users of the organisation may then read it. */
    public boolean isOfParts() {
        return keptAt > 0;
    }

    void keep(long now) {
        if (!isOfParts()) {
            keptAt = now;
        }
    }
}
