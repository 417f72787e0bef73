package com.jitrace.app.web.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Random;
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
