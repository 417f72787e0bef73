package com.jitrace.app.goods.media;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.twelvemonkeys.imageio.plugins.webp.WebPImageReaderSpi;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import net.coobird.thumbnailator.Thumbnails;

/**
 * An uploaded picture, drawn again as a new JPEG. Only the pixels of the upload remain: no EXIF, no place, no hidden content that could attack a
 * viewer. It is rotated as EXIF demands and no larger than a page needs.
 *
 * @param jpeg the picture
 * @param width pixels
 * @param height pixels
 */
record ReencodedPicture(byte[] jpeg, int width, int height) {
    static final int UPLOAD_BYTES_MAX = 8 << 20;

    /** Largest JPEG or PNG upload, as mobile phones take them. */
    static final long PIXELS_MAX = 100_000_000;

    /** Largest upload whose decoder has all of it in memory or needs many seconds: progressive JPEG and WebP. */
    static final long SLOW_PIXELS_MAX = 30_000_000;

    static final int SIDE_PIXELS_MAX = 1_024;
    /** Largest side of the smaller version, for the first screen of a mobile phone. */
    static final int SMALL_SIDE_PIXELS_MAX = 640;

    /** Uploads that are decoded at the same time. */
    private static final int AT_ONCE_MAX = 2;

    private static final long WAIT_MILLIS_MAX = 10_000;
    static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("pictures", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    /** One slow picture at a time, so that the others always have a slot left. */
    private static final MemoryWorkSlots SLOW_SLOTS = new MemoryWorkSlots("large pictures", 1, WAIT_MILLIS_MAX);

    private static final double JPEG_QUALITY = 0.82;
    private static final double SMALL_JPEG_QUALITY = 0.6;

    private enum Format {
        JPEG,
        PNG,
        WEBP
    }

    /**
     * Redraws an upload; empty when it is not a complete JPEG, PNG or WebP picture within the limits. Call it outside transactions: it waits for a
     * slot and throws {@link NoFreeSlotException} when there is none.
     */
    static Optional<ReencodedPicture> of(byte[] upload) {
        Optional<Format> format = format(upload);
        if (upload.length > UPLOAD_BYTES_MAX || format.isEmpty()) {
            return Optional.empty();
        }
        Optional<JpegHeader> header =
                format.filter(found -> found == Format.JPEG).map(jpeg -> JpegHeader.of(upload));
        return format.get() == Format.WEBP || header.stream().anyMatch(JpegHeader::progressive)
                ? SLOW_SLOTS.work(() -> SLOTS.work(() -> redraw(upload, format.get(), header, SLOW_PIXELS_MAX)))
                : SLOTS.work(() -> redraw(upload, format.get(), header, PIXELS_MAX));
    }

    /** By the header alone; 0 for what {@link #of} refuses without decoding it. */
    static long pixelsToDecode(byte[] upload) {
        Optional<Format> format = format(upload);
        try {
            long pixels = format.isEmpty() ? 0 : SubsampledPictureDecoder.pixels(upload, reader(format.get()));
            return pixels > 0 && pixels <= PIXELS_MAX ? pixels : 0;
        } catch (IOException | RuntimeException damaged) {
            return 0;
        }
    }

    /** The format by the first bytes; the file name does not matter. */
    private static Optional<Format> format(byte[] b) {
        if (b.length < 16) {
            return Optional.empty();
        } else if ((b[0] & 0xFF) == 0xFF && (b[1] & 0xFF) == 0xD8 && (b[2] & 0xFF) == 0xFF) {
            return Optional.of(Format.JPEG);
        } else if ((b[0] & 0xFF) == 0x89 && b[1] == 'P' && b[2] == 'N' && b[3] == 'G') {
            return Optional.of(Format.PNG);
        }
        boolean webp = b[0] == 'R' && b[1] == 'I' && b[2] == 'F' && b[3] == 'F' && b[8] == 'W' && b[9] == 'E';
        return webp ? Optional.of(Format.WEBP) : Optional.empty();
    }

    private static Optional<ReencodedPicture> redraw(
            byte[] upload, Format format, Optional<JpegHeader> header, long pixelsMax) {
        try {
            return SubsampledPictureDecoder.read(upload, reader(format), pixelsMax, decoded -> {
                // scaled in plain colours, because a palette has no shades; turned when it is small, because turning
                // makes a copy
                BufferedImage scaled = scaled(flat(decoded), SIDE_PIXELS_MAX);
                BufferedImage small = format == Format.PNG ? PngColourProfile.apply(upload, scaled) : scaled;
                BufferedImage flat = flat(header.map(known -> known.turn(small)).orElse(small));
                return new ReencodedPicture(jpeg(flat, JPEG_QUALITY), flat.getWidth(), flat.getHeight());
            });
        } catch (NoFreeSlotException busy) {
            throw busy;
        } catch (IOException | RuntimeException damaged) {
            // decoders throw many kinds of exceptions for damaged files; each of them means "not a picture"
            return Optional.empty();
        }
    }

    /** The smaller version of a picture, or the same bytes when it would not be smaller. */
    static byte[] small(byte[] jpeg) {
        try {
            BufferedImage whole =
                    Thumbnails.of(new ByteArrayInputStream(jpeg)).scale(1).asBufferedImage();
            byte[] small = jpeg(flat(scaled(whole, SMALL_SIDE_PIXELS_MAX)), SMALL_JPEG_QUALITY);
            return small.length < jpeg.length ? small : jpeg;
        } catch (IOException e) {
            throw new IllegalStateException("a picture that was drawn here cannot be read", e);
        }
    }

    /** The picture scaled down to the largest side. */
    private static BufferedImage scaled(BufferedImage picture, int sidePixelsMax) throws IOException {
        double scale = Math.min(1.0, (double) sidePixelsMax / Math.max(picture.getWidth(), picture.getHeight()));
        return Thumbnails.of(picture).scale(scale).asBufferedImage();
    }

    /** The picture in plain colours on a white background. */
    private static BufferedImage flat(BufferedImage picture) {
        if (picture.getType() == BufferedImage.TYPE_INT_RGB || picture.getType() == BufferedImage.TYPE_3BYTE_BGR) {
            return picture;
        }
        BufferedImage flat = new BufferedImage(picture.getWidth(), picture.getHeight(), BufferedImage.TYPE_INT_RGB);
        Graphics2D paper = flat.createGraphics();
        try {
            paper.drawImage(picture, 0, 0, Color.WHITE, null);
        } finally {
            paper.dispose();
        }
        return flat;
    }

    private static byte[] jpeg(BufferedImage picture, double quality) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Thumbnails.of(picture)
                .scale(1)
                .outputFormat("jpg")
                .outputQuality(quality)
                .toOutputStream(out);
        return out.toByteArray();
    }

    private static ImageReader reader(Format format) throws IOException {
        if (format == Format.WEBP) {
            // created directly, because ImageIO's search does not find plug-ins inside a web application
            return new WebPImageReaderSpi().createReaderInstance(null);
        }
        Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName(format.name());
        if (!readers.hasNext()) {
            throw new IOException("this JDK reads no " + format);
        }
        return readers.next();
    }
}
