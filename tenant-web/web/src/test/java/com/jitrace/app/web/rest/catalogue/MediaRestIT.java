package com.jitrace.app.web.rest.catalogue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** A brand uploads pictures, documents and videos, and consumers get those that a product names. */
class MediaRestIT {
    private static final int PART_BYTES = 1 << 20;
    private static final String FOR_EVER = "public, max-age=31536000, immutable";
    private static final TestBrand BRAND = TestBrand.shared();
    private static final Batch ITEMS = BRAND.issued(BRAND.product("Filmed wine"), 1);

    @Test
    void aWrongUploadIsRefusedWithASentence() {
        byte[] html = "<!DOCTYPE html><script>alert(1)</script>".getBytes(ISO_8859_1);
        byte[] svg = "<svg xmlns=\"http://www.w3.org/2000/svg\"/>".getBytes(ISO_8859_1);
        byte[] halfAVideo = Arrays.copyOf(SampleFiles.video(2_000), 1_000);
        for (byte[] file : List.of(html, svg, halfAVideo)) {
            assertThat(BRAND.user
                            .upload("pictures", "image/jpeg", file)
                            .expect(415)
                            .text())
                    .contains("Send a whole JPEG, PNG or WebP picture of at most 8 MB and 100 megapixels.");
        }
        for (byte[] file : List.of(html, svg, TestTroubles.photo(40))) {
            assertThat(upload(file).expect(415).text()).contains("neither a PDF document nor an MP4 or WebM video");
        }
        assertThat(upload(halfAVideo).expect(422).text()).contains("This file is cut off: upload it again.");
        assertThat(upload(Arrays.copyOf(SampleFiles.document("Long"), (10 << 20) + 1))
                        .expect(413)
                        .text())
                .contains("larger than 10 MB. Make it smaller");
    }

    @Test
    void aWholePictureOfMoreThanAHundredMegapixelsIsRefused() throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(10_000, 10_001, BufferedImage.TYPE_BYTE_BINARY), "png", png);
        BRAND.user.upload("pictures", "image/png", png.toByteArray()).expect(415);
    }

    @Test
    void onlyTheBrandUploadsAndItNamesOnlyItsOwnFiles() {
        byte[] document = SampleFiles.document("Of a stranger");
        BRAND.partner().distributor.upload("media", "application/pdf", document).expect(403);
        ApiClient.VISITOR.upload("media", "application/pdf", document).expect(401);
        assertThat(name("0".repeat(64)).expect(422).text()).contains("product.unknown-file", "Upload it again.");
    }

    @Test
    void aFileIsPublicOnceAProductNamesIt() {
        byte[] video = SampleFiles.video(3_000);
        String hash = store(video);
        String address = address(hash + ".mp4");
        assertThat(store(video)).isEqualTo(hash);
        ApiClient.VISITOR.get(address).expect(404);

        BRAND.user.certified(name(hash));
        Reply whole = ApiClient.VISITOR.get(address).expect(200);
        assertThat(whole.bytes()).isEqualTo(video);
        assertThat(Stream.of("Content-Type", "X-Content-Type-Options", "ETag", "Accept-Ranges", "Cache-Control")
                        .map(whole::header))
                .containsExactly("video/mp4", "nosniff", "\"" + hash + "\"", "bytes", FOR_EVER);
        assertThat(whole.header("Content-Disposition"))
                .isEqualTo("inline; filename=\"jitrace-" + hash.substring(0, 12) + ".mp4\"");
        assertThat(whole.header("Content-Security-Policy"))
                .isEqualTo(
                        "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; img-src 'self'; "
                                + "media-src 'self'; style-src 'unsafe-inline'; sandbox allow-same-origin");
        assertThat(ApiClient.VISITOR.send("HEAD", address).expect(200).header("Content-Length"))
                .isEqualTo(String.valueOf(video.length));
        ApiClient.VISITOR
                .with("If-None-Match", whole.header("ETag"))
                .get(address)
                .expect(304);
        ApiClient.VISITOR.get(address(hash + ".pdf")).expect(404);
    }

    @Test
    void aVideoComesInRanges() {
        byte[] video = SampleFiles.video(PART_BYTES + 500);
        String hash = store(video);
        String address = address(hash + ".mp4");
        BRAND.user.certified(name(hash));
        assertThat(ApiClient.VISITOR.get(address).bytes()).isEqualTo(video);

        String overTheBorder = (PART_BYTES - 5) + "-" + (PART_BYTES + 5);
        Reply part = range(overTheBorder).get(address).expect(206);
        assertThat(part.bytes()).isEqualTo(Arrays.copyOfRange(video, PART_BYTES - 5, PART_BYTES + 6));
        assertThat(part.header("Content-Range")).isEqualTo("bytes " + overTheBorder + "/" + video.length);
        assertThat(range("-7")
                        .with("If-Range", part.header("ETag"))
                        .get(address)
                        .bytes())
                .isEqualTo(Arrays.copyOfRange(video, video.length - 7, video.length));
        range("-7").with("If-Range", "\"x\"").get(address).expect(200);
        assertThat(range(video.length + "-").get(address).expect(416).header("Content-Range"))
                .isEqualTo("bytes */" + video.length);
    }

    @Test
    void aFullSpaceTakesNoMore() {
        change(Sql.of("UPDATE media_space SET bytes = bytes + ?", MediaUploadService.SPACE_BYTES_MAX));
        try {
            assertThat(upload(SampleFiles.document("One too many")).expect(422).text())
                    .contains("FILE_NO_SPACE", "take 2,048 MB together: there is no more room");
        } finally {
            change(Sql.of("UPDATE media_space SET bytes = bytes - ?", MediaUploadService.SPACE_BYTES_MAX));
        }
    }

    @Test
    void aFileThatNothingNamesIsDeletedAfterAWeek() {
        byte[] twice = SampleFiles.document("Uploaded twice");
        String again = store(twice);
        String unnamed = store(SampleFiles.document("Unnamed"));
        String named = store(SampleFiles.document("Named"));
        BRAND.user.certified(name(named));
        change(Sql.of(
                "UPDATE media_file SET added_at = added_at - ? WHERE hash IN (?, ?, ?)",
                Duration.ofDays(8).toMillis(),
                again,
                unnamed,
                named));
        store(twice);
        store(SampleFiles.document("The next upload"));

        Reply library = BRAND.user.get("media");
        assertThat(library.text()).contains(named, again).doesNotContain(unnamed);
        long stored = TestSessions.inTransaction(
                BRAND.organisation.id(), Sql.of("SELECT SUM(bytes) FROM media_file")::number);
        assertThat(library.object().getInt("bytes")).isEqualTo(stored);
        assertThat(name(unnamed).faults()).containsExactly("product.unknown-file");
    }

    @Test
    void aPhotoLosesItsMetadataAndGetsASmallerForm() throws IOException {
        String hash = BRAND.user
                .upload("pictures", "image/jpeg", photoWithExif())
                .expect(201)
                .object()
                .getString("picture");
        byte[] whole = ApiClient.VISITOR.get(address(hash + ".jpg")).expect(200).bytes();
        assertThat(new String(whole, ISO_8859_1)).startsWith("\u00ff\u00d8").doesNotContain("Exif");

        Reply small = ApiClient.VISITOR.get(address(hash + "-640.jpg")).expect(200);
        assertThat(Stream.of("Content-Type", "Cache-Control").map(small::header))
                .containsExactly("image/jpeg", FOR_EVER);
        assertThat(ImageIO.read(new ByteArrayInputStream(small.bytes())).getWidth())
                .isEqualTo(640);
        assertThat(small.bytes().length).isLessThan(whole.length / 2);
        ApiClient.VISITOR.get(address("0".repeat(64) + "-640.jpg")).expect(404);
        ApiClient.VISITOR.get(address(hash + "-640.pdf")).expect(404);
    }

    /** Noise, with an Exif segment that has an empty directory. */
    private static byte[] photoWithExif() throws IOException {
        BufferedImage image = new BufferedImage(1_200, 300, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 1_200, 300, new Random(4).ints(1_200 * 300).toArray(), 0, 1_200);
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(image, "jpg", jpeg);
        String exif = "\u00ff\u00e1\0\26Exif\0\0MM\0*\0\0\0\10" + "\0".repeat(6);
        return new StringBuilder(jpeg.toString(ISO_8859_1))
                .insert(2, exif)
                .toString()
                .getBytes(ISO_8859_1);
    }

    private static Reply upload(byte[] file) {
        return BRAND.user.upload("media", "application/octet-stream", file);
    }

    private static String store(byte[] file) {
        return upload(file).expect(201).object().getString("sha256");
    }

    /** Saves a version of the product that names this file. */
    private static Reply name(String hash) {
        Body file = Body.of("sha256", hash).and("title", "How to serve it").and("language", "en");
        return BRAND.user.post(
                "products",
                Body.of("gtin", ITEMS.gtin()).and("name", "Filmed wine").and("media", List.of(file)));
    }

    private static String address(String file) {
        return "/media/" + ITEMS.ref() + "/" + file;
    }

    private static ApiClient range(String bytes) {
        return ApiClient.VISITOR.with("Range", "bytes=" + bytes);
    }

    private static void change(Sql update) {
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            update.execute(session);
            return true;
        });
    }
}
