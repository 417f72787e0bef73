package com.jitrace.app.goods.media;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The smaller version of a picture. Its key is the hash of the full picture, because product data refer to that one. */
@Entity
@Table(name = "picture_small")
public class PictureThumbnail {
    @Id
    private String hash;

    private byte[] content;

    @SuppressWarnings("NullAway.Init")
    protected PictureThumbnail() {}

    PictureThumbnail(String hash, byte[] content) {
        this.hash = hash;
        this.content = content.clone();
    }

    String hash() {
        return hash;
    }

    byte[] content() {
        return content.clone();
    }
}
