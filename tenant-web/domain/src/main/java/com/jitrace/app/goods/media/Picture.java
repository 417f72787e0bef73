package com.jitrace.app.goods.media;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A picture for pages: a JPEG drawn by this server, named by its SHA-256. */
@Entity
@Table(name = "picture")
public class Picture {
    /** Media type of every stored picture. */
    public static final String MEDIA_TYPE = "image/jpeg";

    @Id
    private String hash;

    private int width;
    private int height;
    private byte[] content;
    private String addedBy;
    private long addedAt;

    @SuppressWarnings("NullAway.Init")
    protected Picture() {}

    Picture(String hash, ReencodedPicture redrawn, String addedBy, long addedAt) {
        this.hash = hash;
        this.width = redrawn.width();
        this.height = redrawn.height();
        this.content = redrawn.jpeg();
        this.addedBy = addedBy;
        this.addedAt = addedAt;
    }

    /** SHA-256 of the content, 64 hex digits. */
    public String hash() {
        return hash;
    }

    /** In pixels. */
    public int width() {
        return width;
    }

    /** In pixels. */
    public int height() {
        return height;
    }

    public byte[] content() {
        return content.clone();
    }

    String addedBy() {
        return addedBy;
    }

    long addedAt() {
        return addedAt;
    }
}
