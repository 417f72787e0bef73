package com.jitrace.rules;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import javax.imageio.ImageIO;

/** Pictures that take the most memory to decode. Those in WebP (RFC 9649) are small, and written bit by bit. */
public final class WorstPictures {
    private WorstPictures() {}

    /** The largest that is decoded with all its pixels. */
    public static byte[] pngWithMostPixels() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try {
            ImageIO.write(new BufferedImage(2_896, 2_896, BufferedImage.TYPE_4BYTE_ABGR), "png", file);
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes everything", e);
        }
        return file.toByteArray();
    }

    /** A valid lossless picture of one colour. */
    public static byte[] webp(int width, int height) {
        return riff(chunk("VP8L", new LosslessBits(width, height).plainPicture()));
    }

    /** A valid lossless picture with a bit of data for each channel of each pixel. */
    public static byte[] webpWithData(int width, int height) {
        LosslessBits bits = new LosslessBits(width, height).put(0, 3);
        for (int channel = 0; channel < 4; channel++) {
            bits.put(0b111, 3).put(0x80, 8).put(0xFF, 8);
        }
        bits.put(0b101, 3).put(0, 8);
        for (int pixel = 0; pixel < width * height; pixel++) {
            bits.put(pixel, 4);
        }
        return riff(chunk("VP8L", bits.bytes()));
    }

    public static byte[] webpWithMostTables() {
        // no transform, no cache, and a map of tables whose only pixel names the last of 65,536
        LosslessBits bits =
                new LosslessBits(4, 4).put(0b100, 3).put(0, 3).put(0, 1).tables(0xFF);
        for (int group = 0; group < 1 << 16; group++) {
            bits.tables(0);
        }
        return riff(chunk("VP8L", bits.bytes()));
    }

    public static byte[] webpWithMostTransforms() {
        LosslessBits bits = new LosslessBits(1_100, 1_100);
        for (int transform = 0; transform < 1_000; transform++) {
            bits.put(1, 1).put(0, 2).put(0, 3).put(0, 1).tables(0);
        }
        return riff(chunk("VP8L", bits.plainPicture()));
    }

    /** A canvas of one pixel with a lossy frame of 268 megapixels. */
    public static byte[] webpWithLargestFrame() {
        byte[] frame = Arrays.copyOf(new byte[] {0x10, 0x02, 0, (byte) 0x9D, 0x01, 0x2A, -1, 0x3F, -1, 0x3F}, 100_000);
        return riff(chunk("VP8X", new byte[10]), chunk("VP8 ", frame));
    }

    /** Its colour profile says that it has 2 GB. */
    public static byte[] webpWithLargestProfile() {
        byte[] canvas = new byte[10];
        canvas[0] = 0x20;
        ByteBuffer profile = ByteBuffer.allocate(200).putInt(2_000_000_000);
        profile.put(36, "acsp".getBytes(StandardCharsets.US_ASCII));
        return riff(
                chunk("VP8X", canvas),
                chunk("ICCP", profile.array()),
                chunk("VP8L", new LosslessBits(1, 1).plainPicture()));
    }

    private static byte[] riff(byte[]... chunks) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes("WEBP".getBytes(StandardCharsets.US_ASCII));
        Arrays.stream(chunks).forEach(content::writeBytes);
        return chunk("RIFF", content.toByteArray());
    }

    private static byte[] chunk(String type, byte[] data) {
        return ByteBuffer.allocate(8 + data.length + data.length % 2)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(type.getBytes(StandardCharsets.US_ASCII))
                .putInt(data.length)
                .put(data)
                .array();
    }

    private static final class LosslessBits {
        private static final int TABLES_IN_A_GROUP = 5;

        private final BitSet bits = new BitSet();
        private int length;

        LosslessBits(int width, int height) {
            put(0x2F, 8).put(width - 1, 14).put(height - 1, 14).put(0, 4);
        }

        LosslessBits put(int value, int count) {
            for (int bit = 0; bit < count; bit++) {
                bits.set(length++, ((value >> bit) & 1) == 1);
            }
            return this;
        }

        /** Tables of one symbol each, with which a pixel takes no bits. The last one is that of distances. */
        LosslessBits tables(int colour) {
            for (int table = 1; table <= TABLES_IN_A_GROUP; table++) {
                put(0b101, 3).put(table == TABLES_IN_A_GROUP ? 0 : colour, 8);
            }
            return this;
        }

        byte[] plainPicture() {
            return put(0, 3).tables(0xFF).bytes();
        }

        /** With room for the decoder to read ahead. */
        byte[] bytes() {
            return Arrays.copyOf(bits.toByteArray(), length / Byte.SIZE + 2 * Long.BYTES);
        }
    }
}
