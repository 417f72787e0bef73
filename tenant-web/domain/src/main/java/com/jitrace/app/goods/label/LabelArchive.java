package com.jitrace.app.goods.label;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.label.LabelTypesetter;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/** Writes a run of labels as a ZIP of files, one after the other, with a manifest and a preview. */
public record LabelArchive(LabelPrintCheck.Printable proof, LabelFormat format, int labelsPerFileMax) {
    public static final int FILES_MAX = 1_000;

    /** A PDF ends with a full sheet, so that only the last file wastes labels. */
    public int labelsPerFile() {
        int perPage = format == LabelFormat.PDF ? proof.layout().design().grid().labelsPerPage() : 1;
        return Math.max(perPage, labelsPerFileMax - labelsPerFileMax % perPage);
    }

    /**
     * Closes the stream.
     *
     * @param items gives the label at a position from 0 to count - 1
     * @param progress hears the position of each label that is written
     */
    public void write(int count, IntFunction<LabelItemData> items, IntConsumer progress, OutputStream out)
            throws IOException {
        JsonArrayBuilder files = JsonFactory.array();
        StringBuilder sums = new StringBuilder();
        try (ZipOutputStream zip = new ZipOutputStream(out);
                LabelTypesetter typesetter = new LabelTypesetter()) {
            // the pages of a PDF are compressed already
            zip.setLevel(format == LabelFormat.PDF ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
            for (int from = 0; from < count; from += labelsPerFile()) {
                int end = Math.min(count, from + labelsPerFile());
                LabelItemData first = items.apply(from);
                LabelItemData last = items.apply(end - 1);
                String name = String.format(
                        Locale.ROOT, "%s-%07d-%07d%s", first.ref(), first.number(), last.number(), format.ending);
                zip.putNextEntry(new ZipEntry(name));
                String sha256 =
                        writeHashed(IntStream.range(from, end).peek(progress).mapToObj(items), typesetter, zip);
                files.add(range(end - from, first, last).add("name", name).add("sha256", sha256));
                sums.append(sha256).append("  ").append(name).append('\n');
            }
            add(
                    zip,
                    "manifest.json",
                    range(count, items.apply(0), items.apply(count - 1))
                            .addAll(settings())
                            .add("files", files)
                            .build()
                            .toString());
            add(zip, "SHA256SUMS", sums.toString());
            add(zip, "preview.svg", proof.svg());
        }
    }

    private String writeHashed(Stream<LabelItemData> items, LabelTypesetter typesetter, OutputStream out)
            throws IOException {
        MessageDigest sha256 = DigestUtils.getSha256Digest();
        OutputStream hashed = new BufferedOutputStream(new DigestOutputStream(out, sha256));
        new LabelFileWriter(proof.layout(), typesetter).write(format, items, hashed);
        hashed.flush();
        return HexFormat.of().formatHex(sha256.digest());
    }

    private JsonObjectBuilder settings() {
        LabelDesign design = proof.layout().design();
        return JsonFactory.object()
                .add("format", format.name())
                .add("gtin", proof.layout().facts().gtin())
                .add("lot", proof.layout().facts().lot().name())
                .add("widthMm", design.grid().width())
                .add("heightMm", design.grid().height())
                .add("dpi", design.dpi())
                .add("hiddenCodes", design.has(LabelDesign.LabelPart.HIDDEN_CODE));
    }

    private static JsonObjectBuilder range(int count, LabelItemData first, LabelItemData last) {
        return JsonFactory.object()
                .add("count", count)
                .add("first", named(first))
                .add("last", named(last));
    }

    private static JsonObjectBuilder named(LabelItemData item) {
        return JsonFactory.object().add("number", item.number()).add("serial", item.code());
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
