package com.jitrace.app.goods.media;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ColorConvertOp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.InflaterInputStream;

/**
 * Applies the colour profile of a PNG file (its chunk iCCP), without which a picture in Display P3 or Adobe RGB looks dull. The JDK's decoder
 * ignores the profile, and hands it out only together with the file's texts, which it would unpack without a limit.
 */
final class PngColourProfile {
    private static final int SIGNATURE_BYTES = 8;
    private static final int CHUNK_HEAD_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final int PROFILE_BYTES_MAX = 1 << 20;

    private PngColourProfile() {}

    /** @param picture decoded from the file, in plain colours without transparency */
    static BufferedImage apply(byte[] png, BufferedImage picture) {
        int at = SIGNATURE_BYTES;
        while (at <= png.length - CHUNK_HEAD_BYTES) {
            int length = Math.clamp(ByteBuffer.wrap(png).getInt(at), 0, png.length);
            if (new String(png, at + Integer.BYTES, Integer.BYTES, StandardCharsets.US_ASCII).equals("iCCP")) {
                return inSrgb(picture, new ByteArrayInputStream(png, at + CHUNK_HEAD_BYTES, length));
            }
            at += CHUNK_HEAD_BYTES + length + CHECKSUM_BYTES;
        }
        return picture;
    }

    private static BufferedImage inSrgb(BufferedImage picture, InputStream chunk) {
        try (InputStream unpacked = new InflaterInputStream(chunk)) {
            while (chunk.read() > 0) {
                continue; // the profile's name
            }
            chunk.skipNBytes(1); // the method of compression, of which there is only one
            ColorSpace own = new ICC_ColorSpace(ICC_Profile.getInstance(unpacked.readNBytes(PROFILE_BYTES_MAX)));
            if (own.getType() != ColorSpace.TYPE_RGB) {
                return picture;
            }
            BufferedImage shown = new BufferedImage(picture.getWidth(), picture.getHeight(), picture.getType());
            new ColorConvertOp(own, ColorSpace.getInstance(ColorSpace.CS_sRGB), null)
                    .filter(picture.getRaster(), shown.getRaster());
            return shown;
        } catch (IOException | RuntimeException damaged) {
            return picture; // browsers ignore a damaged profile, too
        }
    }
}
