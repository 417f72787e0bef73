package com.jitrace.app.web.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;

/** Documents and videos that the product accepts. */
public final class SampleFiles {
    private SampleFiles() {}

    /** A PDF of one empty page; each title gives another file. */
    public static byte[] document(String title) {
        try (PDDocument document = new PDDocument()) {
            document.addPage(new PDPage());
            document.getDocumentInformation().setTitle(title);
            ByteArrayOutputStream pdf = new ByteArrayOutputStream();
            document.save(pdf);
            return pdf.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A PNG in one colour. */
    public static byte[] picture(int rgb) {
        BufferedImage image = new BufferedImage(40, 30, BufferedImage.TYPE_INT_RGB);
        IntStream.range(0, 40 * 30).forEach(at -> image.setRGB(at % 40, at / 40, rgb));
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", png);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return png.toByteArray();
    }

    /** A ZIP file with its names in this encoding. */
    public static byte[] zip(Charset names, Map<String, byte[]> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, names)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Uploads a document or picture, and returns the hash of the stored file. */
    public static String upload(ApiClient sender, byte[] file) {
        return sender.upload("partfiles", "application/octet-stream", file)
                .expect(201)
                .object()
                .getString("sha256");
    }

    /** Uploads a ZIP file of these, and returns its id. */
    public static String archive(ApiClient sender, Map<String, byte[]> files) {
        return sender.upload("archives", "application/zip", zip(StandardCharsets.UTF_8, files))
                .expect(201)
                .object()
                .getString("id");
    }

    /** An MP4 with the right boxes and this many random bytes in place of pictures. */
    public static byte[] video(int bytes) {
        byte[] pictures = new byte[bytes];
        new Random(bytes).nextBytes(pictures);
        String track = box("trak", box("mdia", box("hdlr", "\0".repeat(8) + "vide" + "\0".repeat(13))));
        return (box("ftyp", "isom\0\0\2\0isomavc1")
                        + box("moov", track)
                        + box("mdat", new String(pictures, ISO_8859_1)))
                .getBytes(ISO_8859_1);
    }

    private static String box(String type, String content) {
        return new String(ByteBuffer.allocate(4).putInt(content.length() + 8).array(), ISO_8859_1) + type + content;
    }
}
