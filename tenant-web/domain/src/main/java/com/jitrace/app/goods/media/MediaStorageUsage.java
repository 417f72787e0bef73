package com.jitrace.app.goods.media;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The space that an organisation's files and pictures take; one row, whose lock lets one transaction at a time add some. */
@Entity
@Table(name = "media_space")
public class MediaStorageUsage {
    static final int ROW = 1;

    @Id
    private int id;

    private long bytes;
    private long pictureBytes;

    protected MediaStorageUsage() {}

    int id() {
        return id;
    }

    long bytes() {
        return bytes;
    }

    void add(long more) {
        bytes += more;
    }

    /** Counts a picture; false if there is no room for it. */
    boolean addPicture(long more) {
        if (pictureBytes + more > PictureService.SPACE_BYTES_MAX) {
            return false;
        }
        pictureBytes += more;
        return true;
    }

    void free(long less) {
        bytes = Math.max(0, bytes - less);
    }
}
