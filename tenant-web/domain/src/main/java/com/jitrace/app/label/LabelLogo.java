package com.jitrace.app.label;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** A small picture. */
public final class LabelLogo {
    private final byte[] jpeg;
    private final BufferedImage pixels;

    /** @param jpeg written by this application, never an upload as it came */
    public LabelLogo(byte[] jpeg) {
        this.jpeg = jpeg.clone();
        try {
            pixels = ImageIO.read(new MemoryCacheImageInputStream(new ByteArrayInputStream(jpeg)));
        } catch (IOException e) {
            throw new UncheckedIOException("a stored picture cannot be read", e);
        }
    }

    public double widthPerHeight() {
        return (double) pixels.getWidth() / pixels.getHeight();
    }

    byte[] jpeg() {
        return jpeg;
    }

    BufferedImage pixels() {
        return pixels;
    }
}
