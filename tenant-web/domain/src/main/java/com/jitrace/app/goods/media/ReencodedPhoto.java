package com.jitrace.app.goods.media;

import java.util.Optional;

/**
 * An uploaded photo, drawn again as a new JPEG. Only the pixels of the upload remain: no place, no camera data, no hidden content.
 *
 * @param jpeg at most 1,024 pixels a side
 */
public record ReencodedPhoto(byte[] jpeg) {
    public ReencodedPhoto {
        jpeg = jpeg.clone();
    }

    /**
     * Empty when the upload is no complete JPEG, PNG or WebP picture of at most 8 MB and 50 megapixels (30 for WebP and progressive JPEG). Throws
     * {@link com.jitrace.app.limit.NoFreeSlotException} when too many pictures come at the same time.
     */
    public static Optional<ReencodedPhoto> of(byte[] upload) {
        return ReencodedPicture.of(upload).map(redrawn -> new ReencodedPhoto(redrawn.jpeg()));
    }

    @Override
    public byte[] jpeg() {
        return jpeg.clone();
    }
}
