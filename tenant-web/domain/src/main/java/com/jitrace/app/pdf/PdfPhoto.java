package com.jitrace.app.pdf;

/**
 * A picture with its caption.
 *
 * @param jpeg drawn by this server
 * @param words alternative description for people who cannot see it
 */
public record PdfPhoto(byte[] jpeg, String caption, String words) {
    public PdfPhoto {
        jpeg = jpeg.clone();
    }

    @Override
    public byte[] jpeg() {
        return jpeg.clone();
    }
}
