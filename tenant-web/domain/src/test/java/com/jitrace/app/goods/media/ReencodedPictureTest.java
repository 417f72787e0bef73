package com.jitrace.app.goods.media;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.rules.WorstPictures;
import com.sun.management.ThreadMXBean;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import org.junit.jupiter.api.Test;

class ReencodedPictureTest {
    /** A lossless WebP of one red pixel. */
    private static final String WEBP = "UklGRhwAAABXRUJQVlA4TA8AAAAvAAAAAAfQ//73v/+BiOh/AAA=";

    @Test
    void cmykWithoutAProfileKeepsItsColours() throws IOException {
        try (InputStream in = Objects.requireNonNull(ReencodedPictureTest.class.getResourceAsStream("cmyk.jpg"))) {
            BufferedImage shown = ImageIO.read(new ByteArrayInputStream(
                    ReencodedPicture.of(in.readAllBytes()).orElseThrow().jpeg()));
            assertThat(Arrays.stream(shown.getRGB(0, 0, shown.getWidth(), shown.getHeight(), null, 0, shown.getWidth()))
                            .distinct()
                            .mapToObj(Color::new))
                    .anyMatch(c ->
                            Math.abs(c.getRed() - 30) + Math.abs(c.getGreen() - 160) + Math.abs(c.getBlue() - 60) < 10);
        }
    }

    @Test
    void aLargePictureIsMadeAsSmallAsAPageNeedsAndKeepsItsShape() throws IOException {
        ReencodedPicture redrawn =
                ReencodedPicture.of(file(picture(3_000, 1_500), "jpg")).orElseThrow();
        assertThat(redrawn.width()).isEqualTo(1_024);
        assertThat(redrawn.height()).isEqualTo(512);
        BufferedImage shown = ImageIO.read(new ByteArrayInputStream(redrawn.jpeg()));
        assertThat(shown.getWidth()).isEqualTo(1_024);
    }

    @Test
    void theSmallerFormIsWhatATelephoneShowsAndNeverMoreBytes() throws IOException {
        for (int[] size : new int[][] {{3_000, 1_500}, {400, 900}, {30, 20}}) {
            byte[] whole = ReencodedPicture.of(file(noise(size[0], size[1]), "jpg"))
                    .orElseThrow()
                    .jpeg();
            byte[] small = ReencodedPicture.small(whole);
            BufferedImage shown = ImageIO.read(new ByteArrayInputStream(small));
            BufferedImage original = ImageIO.read(new ByteArrayInputStream(whole));
            assertThat(Math.max(shown.getWidth(), shown.getHeight()))
                    .isEqualTo(Math.min(640, Math.max(original.getWidth(), original.getHeight())));
            assertThat(small.length).isLessThanOrEqualTo(whole.length);
            assertThat((double) shown.getWidth() / shown.getHeight())
                    .isCloseTo((double) size[0] / size[1], org.assertj.core.data.Offset.offset(0.05));
        }
        byte[] large = ReencodedPicture.of(file(noise(3_000, 1_500), "jpg"))
                .orElseThrow()
                .jpeg();
        assertThat(ReencodedPicture.small(large).length).isLessThan(large.length * 6 / 10);
    }

    private static BufferedImage noise(int width, int height) {
        BufferedImage image = picture(width, height);
        java.util.Random chance = new java.util.Random(7);
        for (int i = 0; i < width * height / 4; i++) {
            image.setRGB(chance.nextInt(width), chance.nextInt(height), chance.nextInt(1 << 24));
        }
        return image;
    }

    @Test
    void aPhoneHeldUprightGivesAnUprightPictureAndLosesWhatElseTheFileSays() throws IOException {
        byte[] turned = withExif(file(picture(400, 200), "jpg"), 6, "GPS 48.8566 N 2.3522 E");
        assertThat(new String(turned, StandardCharsets.ISO_8859_1)).contains("GPS 48.8566");
        ReencodedPicture redrawn = ReencodedPicture.of(turned).orElseThrow();
        assertThat(redrawn.width()).isEqualTo(200);
        assertThat(redrawn.height()).isEqualTo(400);
        assertThat(new String(redrawn.jpeg(), StandardCharsets.ISO_8859_1))
                .doesNotContain("GPS 48.8566")
                .doesNotContain("Exif");
    }

    @Test
    void whatIsTransparentBecomesWhite() throws IOException {
        byte[] png = file(new BufferedImage(20, 20, BufferedImage.TYPE_INT_ARGB), "png");
        ReencodedPicture redrawn = ReencodedPicture.of(png).orElseThrow();
        BufferedImage shown = ImageIO.read(new ByteArrayInputStream(redrawn.jpeg()));
        assertThat(new Color(shown.getRGB(10, 10)).getRed()).isGreaterThan(250);
    }

    @Test
    void aWebpPictureIsRead() {
        ReencodedPicture redrawn =
                ReencodedPicture.of(Base64.getDecoder().decode(WEBP)).orElseThrow();
        assertThat(redrawn.width()).isEqualTo(1);
        assertThat(redrawn.jpeg()[0]).isEqualTo((byte) 0xFF);
    }

    @Test
    void aLargeLosslessWebpPictureIsRead() {
        assertThat(ReencodedPicture.of(WorstPictures.webpWithData(3_200, 1_600))
                        .orElseThrow()
                        .height())
                .isEqualTo(512);
    }

    @Test
    void aSmallWebpFileCannotMakeTheDecoderTakeMuchMemory() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (byte[] upload : List.of(WorstPictures.webpWithMostTables(), WorstPictures.webpWithMostTransforms())) {
            long before = threads.getCurrentThreadAllocatedBytes();

            assertThat(ReencodedPicture.of(upload)).isEmpty();
            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000_000);
        }
    }

    @Test
    void aLargePictureWaitsForTheMemoryThatOtherReadersHave() throws Exception {
        byte[] upload = plainPng(2_000, 2_000);
        FutureTask<Optional<ReencodedPicture>> decoding = new FutureTask<>(() -> ReencodedPicture.of(upload));
        try (MemoryWorkSlots.Slot all = ReadMemoryBudget.await(Long.MAX_VALUE)) {
            Thread decoder = Thread.ofPlatform().start(decoding);
            while (ReadMemoryBudget.SLOTS.waiting() == 0) {
                assertThat(decoder.join(Duration.ofMillis(2))).as("ended").isFalse();
            }
        }
        assertThat(decoding.get()).isPresent();
    }

    @Test
    void whatIsNoPictureIsNotTaken() throws IOException {
        assertThat(ReencodedPicture.of("<svg xmlns=\"http://www.w3.org/2000/svg\"/>".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThat(ReencodedPicture.of(new byte[0])).isEmpty();
        assertThat(ReencodedPicture.of(file(picture(10, 10), "gif"))).isEmpty();
        byte[] whole = file(picture(300, 300), "png");
        assertThat(ReencodedPicture.of(Arrays.copyOf(whole, 60))).isEmpty();
        assertThat(ReencodedPicture.of(new byte[ReencodedPicture.UPLOAD_BYTES_MAX + 1]))
                .isEmpty();
    }

    /** Whole, 48 megapixels are 144 MB as pixels. */
    @Test
    void theLargePhotoOfAMobilePhoneTakesLittleMemory() throws IOException {
        byte[] jpeg = file(new BufferedImage(8_000, 6_000, BufferedImage.TYPE_BYTE_GRAY), "jpg");
        for (byte[] upload : List.of(jpeg, plainPng(8_000, 6_000), plainPng(11_500, 8_625))) {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            ReencodedPicture redrawn = ReencodedPicture.of(upload).orElseThrow();
            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(60_000_000);
            assertThat(redrawn.width()).isEqualTo(1_024);
            assertThat(redrawn.height()).isEqualTo(768);
        }
    }

    @Test
    void aPictureWithManyBytesAPixelIsSampledMore() {
        assertThat(SubsampledPictureDecoder.step(3_072, 3_072, 3)).isEqualTo(1);
        assertThat(SubsampledPictureDecoder.step(3_073, 100, 3)).isEqualTo(2);
        for (int bytesPerPixel = 1; bytesPerPixel <= 8; bytesPerPixel++) {
            for (int side = 100; side < 8_000; side += 100) {
                long sampled = Math.ceilDiv(side, SubsampledPictureDecoder.step(side, side, bytesPerPixel));
                assertThat(sampled * sampled * bytesPerPixel).isLessThanOrEqualTo(SubsampledPictureDecoder.BYTES_MAX);
                assertThat(sampled).isGreaterThanOrEqualTo(Math.min(side, ReencodedPicture.SIDE_PIXELS_MAX));
            }
        }
    }

    @Test
    void picturesAreDecodedInSlots() throws Exception {
        byte[] jpeg = file(picture(30, 20), "jpg");
        for (byte[] upload : List.of(jpeg, Base64.getDecoder().decode(WEBP))) {
            assertThat(FullSlots.holdUp(ReencodedPicture.SLOTS, () -> ReencodedPicture.of(upload)))
                    .isPresent();
        }
        assertThat(ReencodedPicture.SLOTS.share()).isLessThanOrEqualTo(2);
    }

    /** A decoder has all of a progressive picture in memory. */
    @Test
    void aProgressivePhotoMayHaveThirtyMegapixels() throws IOException {
        assertThat(JpegHeader.of(file(picture(30, 20), "jpg")).progressive()).isFalse();
        assertThat(JpegHeader.of(progressive(picture(30, 20))).progressive()).isTrue();
        assertThat(ReencodedPicture.of(progressive(picture(30, 20)))).isPresent();
        BufferedImage large = new BufferedImage(6_000, 5_001, BufferedImage.TYPE_BYTE_GRAY);
        assertThat(ReencodedPicture.of(progressive(large))).isEmpty();
        assertThat(ReencodedPicture.of(file(large, "jpg"))).isPresent();
    }

    private static byte[] progressive(BufferedImage image) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("jpg").next();
        try (ImageOutputStream to = ImageIO.createImageOutputStream(out)) {
            ImageWriteParam param = writer.getDefaultWriteParam();
            param.setProgressiveMode(ImageWriteParam.MODE_DEFAULT);
            writer.setOutput(to);
            writer.write(null, new IIOImage(image, null, null), param);
        } finally {
            writer.dispose();
        }
        return out.toByteArray();
    }

    /** A black picture in colours (ISO/IEC 15948), written row by row. */
    private static byte[] plainPng(int width, int height) throws IOException {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        try (DeflaterOutputStream deflater = new DeflaterOutputStream(rows)) {
            for (int row = 0; row < height; row++) {
                deflater.write(new byte[1 + 3 * width]);
            }
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        png.writeBytes(new byte[] {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'});
        byte[] header = ByteBuffer.allocate(13)
                .putInt(width)
                .putInt(height)
                .put((byte) 8)
                .put((byte) 2)
                .array();
        png.writeBytes(chunk("IHDR", header));
        png.writeBytes(chunk("IDAT", rows.toByteArray()));
        png.writeBytes(chunk("IEND", new byte[0]));
        return png.toByteArray();
    }

    private static byte[] chunk(String type, byte[] content) {
        ByteBuffer chunk = ByteBuffer.allocate(12 + content.length);
        chunk.putInt(content.length)
                .put(type.getBytes(StandardCharsets.US_ASCII))
                .put(content);
        CRC32 crc = new CRC32();
        crc.update(chunk.array(), 4, 4 + content.length);
        return chunk.putInt((int) crc.getValue()).array();
    }

    @Test
    void aPictureThatSaysItIsEnormousIsNotDecoded() throws IOException {
        byte[] png = file(picture(10, 10), "png");
        ByteBuffer header = ByteBuffer.wrap(png);
        header.putInt(16, 60_000).putInt(20, 60_000);
        CRC32 crc = new CRC32();
        crc.update(png, 12, 17);
        header.putInt(29, (int) crc.getValue());
        assertThat(ReencodedPicture.of(png)).isEmpty();
    }

    private static BufferedImage picture(int width, int height) {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = image.createGraphics();
        pen.setColor(Color.RED);
        pen.fillRect(0, 0, width / 2, height);
        pen.dispose();
        return image;
    }

    private static byte[] file(BufferedImage image, String format) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(ImageIO.write(image, format, out)).isTrue();
        return out.toByteArray();
    }

    /** Inserts an APP1 segment with an orientation and a comment after the start of a JPEG. */
    private static byte[] withExif(byte[] jpeg, int orientation, String remark) {
        byte[] words = remark.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer exif = ByteBuffer.allocate(6 + 8 + 2 + 24 + 4 + words.length);
        exif.put("Exif\0\0".getBytes(StandardCharsets.US_ASCII)).put("MM".getBytes(StandardCharsets.US_ASCII));
        exif.putShort((short) 42).putInt(8).putShort((short) 2);
        exif.putShort((short) 0x0112)
                .putShort((short) 3)
                .putInt(1)
                .putShort((short) orientation)
                .putShort((short) 0);
        exif.putShort((short) 0x010E).putShort((short) 2).putInt(words.length).putInt(8 + 2 + 24 + 4);
        exif.putInt(0).put(words);
        byte[] out = new byte[jpeg.length + exif.capacity() + 4];
        ByteBuffer.wrap(out)
                .put(jpeg, 0, 2)
                .putShort((short) 0xFFE1)
                .putShort((short) (exif.capacity() + 2))
                .put(exif.array())
                .put(jpeg, 2, jpeg.length - 2);
        return out;
    }

    @Test
    void theTransparentColourOfAPaletteBecomesWhite() throws IOException {
        byte[] black = {0, 0};
        BufferedImage picture = new BufferedImage(
                1_200, 40, BufferedImage.TYPE_BYTE_INDEXED, new IndexColorModel(8, 2, black, black, black, 0));
        assertThat(shownColour(file(picture, "png"), 2)).isEqualTo(Color.WHITE);
    }

    @Test
    void greyWithTransparencyIsNotWashedOut() throws IOException {
        for (int type : new int[] {DataBuffer.TYPE_BYTE, DataBuffer.TYPE_USHORT}) {
            ComponentColorModel grey = new ComponentColorModel(
                    ColorSpace.getInstance(ColorSpace.CS_GRAY), true, false, Transparency.TRANSLUCENT, type);
            BufferedImage picture = new BufferedImage(grey, grey.createCompatibleWritableRaster(32, 1), false, null);
            int full = (1 << DataBuffer.getDataTypeSize(type)) - 1;
            for (int x = 0; x < 16; x++) {
                picture.getRaster().setPixel(x, 0, new int[] {full / 4, full});
            }
            assertThat(shownColour(file(picture, "png"), 2).getGreen()).isBetween(60, 68);
            assertThat(shownColour(file(picture, "png"), 30)).isEqualTo(Color.WHITE);
        }
    }

    @Test
    void theThinLinesOfABlackAndWhiteScanBecomeGreyAndDoNotVanish() throws IOException {
        BufferedImage scan = new BufferedImage(2_048, 16, BufferedImage.TYPE_BYTE_BINARY);
        for (int at = 0; at < 2_048 * 16; at += 2) {
            scan.setRGB(at % 2_048, at / 2_048, Color.WHITE.getRGB());
        }
        assertThat(shownColour(file(scan, "png"), 100).getGreen()).isBetween(110, 145);
    }

    @Test
    void aPngIsShownInTheColoursOfItsProfile() throws IOException {
        BufferedImage picture = new BufferedImage(16, 1, BufferedImage.TYPE_INT_RGB);
        for (int x = 0; x < picture.getWidth(); x++) {
            picture.setRGB(x, 0, 0x404040);
        }
        byte[] linear = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();
        assertThat(shownColour(pngWithProfile(picture, linear), 2).getGreen()).isBetween(132, 142);
        assertThat(shownColour(pngWithProfile(picture, new byte[200]), 2).getGreen())
                .as("a damaged profile is ignored")
                .isBetween(60, 68);
    }

    private static byte[] pngWithProfile(BufferedImage picture, byte[] profile) throws IOException {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        chunk.write("iCCPname\0\0".getBytes(StandardCharsets.US_ASCII));
        try (DeflaterOutputStream packed = new DeflaterOutputStream(chunk)) {
            packed.write(profile);
        }
        CRC32 sum = new CRC32();
        sum.update(chunk.toByteArray());
        byte[] png = file(picture, "png");
        int headerBytes = 33;
        return ByteBuffer.allocate(png.length + chunk.size() + 8)
                .put(png, 0, headerBytes)
                .putInt(chunk.size() - 4)
                .put(chunk.toByteArray())
                .putInt((int) sum.getValue())
                .put(png, headerBytes, png.length - headerBytes)
                .array();
    }

    private static Color shownColour(byte[] upload, int x) throws IOException {
        byte[] jpeg = ReencodedPicture.of(upload).orElseThrow().jpeg();
        return new Color(ImageIO.read(new ByteArrayInputStream(jpeg)).getRGB(x, 0));
    }
}
