package com.jitrace.app.goods.media;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.twelvemonkeys.imageio.plugins.webp.WebPImageReaderSpi;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.ComponentColorModel;
import java.awt.image.Raster;
import java.awt.image.SampleModel;
import java.awt.image.WritableRaster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.stream.ImageInputStream;

/**
 * Decodes an upload with as many of its pixels as a page needs. Whole, the photo of a mobile phone takes 150 MB; the decoder leaves out rows and
 * columns while it reads, so that it takes some.
 */
final class SubsampledPictureDecoder {
    /** Largest side of the result in pixels: enough for a smooth picture of a third of it. */
    static final int SIDE_PIXELS_MAX = 3 * ReencodedPicture.SIDE_PIXELS_MAX;

    /** Most memory of the result; pictures can have up to 8 bytes for each pixel. A small heap leaves room for its copies. */
    static final int BYTES_MAX = Math.clamp(ReadMemoryBudget.bytes() / 5, 8 << 20, 32 << 20);

    /** Largest side of an upload in pixels, as in JPEG. The decoders have whole rows in memory. */
    private static final int UPLOAD_SIDE_PIXELS_MAX = 65_535;

    /** A decoder may keep objects for each small part of a file, which take so many times its bytes. */
    private static final int METADATA_FACTOR = 6;

    private SubsampledPictureDecoder() {}

    /** Makes something small of the decoded picture. */
    @FunctionalInterface
    interface Reduction<T> {
        T of(BufferedImage sampled) throws IOException;
    }

    /**
     * Decodes and reduces a picture when there is memory for that; throws {@link com.jitrace.app.limit.NoFreeSlotException}. Empty when the header tells of more than
     * {@code pixelsMax} pixels. Ends the reader.
     */
    static <T> Optional<T> read(byte[] upload, ImageReader reader, long pixelsMax, Reduction<T> reduction)
            throws IOException {
        try (ImageInputStream in = input(upload, reader)) {
            reader.setInput(in, true, true);
            int width = reader.getWidth(0);
            int height = reader.getHeight(0);
            if ((long) width * height > pixelsMax || Math.max(width, height) > UPLOAD_SIDE_PIXELS_MAX) {
                return Optional.empty();
            }
            long ofDecoder =
                    in instanceof BoundedWebpStream webp ? webp.heapBytes() : (long) upload.length * METADATA_FACTOR;
            try (MemoryWorkSlots.Slot memory = ReadMemoryBudget.reserve(ofDecoder + heapBytes(width, height))) {
                int step = step(width, height, bytesPerPixel(reader));
                ImageReadParam some = reader.getDefaultReadParam();
                some.setSourceSubsampling(step, step, 0, 0);
                return Optional.of(reduction.of(withGreys(withInks(reader.read(0, some)))));
            }
        } finally {
            reader.dispose();
        }
    }

    /** As the header states them. Ends the reader. */
    static long pixels(byte[] upload, ImageReader reader) throws IOException {
        try (ImageInputStream in = input(upload, reader)) {
            reader.setInput(in, true, true);
            return (long) reader.getWidth(0) * reader.getHeight(0);
        } finally {
            reader.dispose();
        }
    }

    private static ImageInputStream input(byte[] upload, ImageReader reader) throws IOException {
        return reader.getOriginatingProvider() instanceof WebPImageReaderSpi
                ? new BoundedWebpStream(upload)
                : ImageIO.createImageInputStream(new ByteArrayInputStream(upload));
    }

    /** For the sampled pixels, and for two copies with four bytes a pixel that scaling may make. */
    private static long heapBytes(int width, int height) {
        int step = step(width, height, 1);
        long pixels = (long) Math.ceilDiv(width, step) * Math.ceilDiv(height, step);
        return Math.min(BYTES_MAX, pixels * Long.BYTES) + 2 * pixels * Integer.BYTES;
    }

    /** CMYK without a profile, mixed as browsers do. The JDK takes the inks for linear light, which washes the colours out. */
    private static BufferedImage withInks(BufferedImage picture) {
        ColorSpace space = picture.getColorModel().getColorSpace();
        if (space.getType() != ColorSpace.TYPE_CMYK || space instanceof ICC_ColorSpace) {
            return picture;
        }
        WritableRaster pixels = picture.getRaster();
        int[] row = new int[4 * pixels.getWidth()];
        for (int y = 0; y < pixels.getHeight(); y++) {
            pixels.getPixels(0, y, pixels.getWidth(), 1, row);
            for (int at = 0; at < row.length; at += 4) {
                for (int ink = at; ink < at + 3; ink++) {
                    row[ink] = (255 - row[ink]) * (255 - row[at + 3]) / 255;
                }
                row[at + 3] = 255;
            }
            pixels.setPixels(0, y, pixels.getWidth(), 1, row);
        }
        // in the same memory: black has become an opaque alpha
        return inSrgb(pixels);
    }

    /** Grey with transparency, as browsers show it. The JDK takes its values for linear light, too. */
    private static BufferedImage withGreys(BufferedImage picture) {
        ColorModel model = picture.getColorModel();
        if (model.getColorSpace().getType() != ColorSpace.TYPE_GRAY || !model.hasAlpha()) {
            return picture;
        }
        // in the same memory: the one band is read as red, green and blue
        WritableRaster pixels = picture.getRaster();
        SampleModel bands = pixels.getSampleModel().createSubsetSampleModel(new int[] {0, 0, 0, 1});
        return inSrgb(Raster.createWritableRaster(bands, pixels.getDataBuffer(), null));
    }

    private static BufferedImage inSrgb(WritableRaster redGreenBlueAlpha) {
        return new BufferedImage(
                new ComponentColorModel(
                        ColorSpace.getInstance(ColorSpace.CS_sRGB),
                        true,
                        false,
                        Transparency.TRANSLUCENT,
                        redGreenBlueAlpha.getTransferType()),
                redGreenBlueAlpha,
                false,
                null);
    }

    private static int bytesPerPixel(ImageReader reader) throws IOException {
        Iterator<ImageTypeSpecifier> types = reader.getImageTypes(0);
        return types.hasNext() ? Math.ceilDiv(types.next().getColorModel().getPixelSize(), Byte.SIZE) : Integer.BYTES;
    }

    /** The decoder takes each n-th row and column. */
    static int step(int width, int height, int bytesPerPixel) {
        int step = Math.ceilDiv(Math.max(width, height), SIDE_PIXELS_MAX);
        while ((long) Math.ceilDiv(width, step) * Math.ceilDiv(height, step) * bytesPerPixel > BYTES_MAX) {
            step++;
        }
        return step;
    }
}
