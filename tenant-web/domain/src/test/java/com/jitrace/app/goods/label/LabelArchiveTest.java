package com.jitrace.app.goods.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.label.LabelDesign.LabelPart;
import com.jitrace.app.goods.label.logistic.LogisticLabelFormat;
import com.jitrace.app.goods.label.logistic.LogisticUnit;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;

class LabelArchiveTest {
    @Test
    void sheetsAreSplitAtFullPagesAndTheManifestDescribesEachFile() throws IOException {
        Map<String, byte[]> files = SampleLabels.unpacked(
                new LabelArchive(
                        SampleLabels.proof(LabelDesign.STANDARD, SampleLabels.facts("L7")), LabelFormat.PDF, 30),
                50);
        List<JsonObject> listed = Json.createReader(new ByteArrayInputStream(files.get("manifest.json")))
                .readObject()
                .getJsonArray("files")
                .getValuesAs(JsonObject.class);
        assertThat(listed).map(one -> one.getInt("count")).containsExactly(24, 24, 2);
        List<String> all = new ArrayList<>();
        for (JsonObject one : listed) {
            byte[] file = Objects.requireNonNull(files.get(one.getString("name")));
            List<String> codes = Pattern.compile("\\(21\\)(\\w{20})")
                    .matcher(pdfText(file))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertThat(one.getString("sha256")).isEqualTo(Hash.over(file).hex());
            assertThat(codes)
                    .hasSize(one.getInt("count"))
                    .startsWith(one.getJsonObject("first").getString("serial"))
                    .endsWith(one.getJsonObject("last").getString("serial"));
            all.addAll(codes);
        }
        assertThat(all)
                .isEqualTo(IntStream.range(0, 50)
                        .mapToObj(at -> SampleLabels.item(at).code())
                        .toList());
    }

    @Test
    void usersTextStaysTextInEachFormat() throws Exception {
        String name = "^XZ~JR</text>&)Tj\\";
        LabelPrintCheck.Printable proof = SampleLabels.proof(
                SampleLabels.roll(100, 50, 203, Symbology.DATA_MATRIX, LabelPart.NAMES),
                SampleLabels.facts(name, "=1+1,\"_1"));
        assertThat(text(proof, LabelFormat.PDF)).contains(name);
        assertThat(DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(new ByteArrayInputStream(SampleLabels.file(proof, LabelFormat.SVG, 1)))
                        .getDocumentElement()
                        .getTextContent())
                .contains(name);
        assertThat(text(proof, LabelFormat.ZPL))
                .containsOnlyOnce("^XZ")
                .containsOnlyOnce("~")
                .contains("^XA^LH0,0^BY2,3,10");
        assertThat(text(proof, LabelFormat.CSV)).contains(",\"'=1+1,\"\"_1\",");
        assertThat(new String(
                        LogisticLabelFormat.ZPL.write(List.of(unit(name, "^XZ", 6)), name), StandardCharsets.US_ASCII))
                .containsOnlyOnce("^XZ")
                .doesNotContain("~");
    }

    @Test
    void onlyADesignWithTheSecondPartHasHiddenCodes() throws IOException {
        LabelPrintCheck.Printable with = SampleLabels.proof(
                SampleLabels.roll(60, 40, 203, Symbology.QR, LabelPart.HIDDEN_CODE), SampleLabels.facts(""));
        LabelPrintCheck.Printable without =
                SampleLabels.proof(SampleLabels.roll(60, 40, 203, Symbology.QR), SampleLabels.facts(""));
        for (LabelFormat format : LabelFormat.values()) {
            assertThat(text(with, format).replace(" ", ""))
                    .contains(SampleLabels.item(0).hiddenCode());
            assertThat(text(without, format).replace(" ", ""))
                    .doesNotContain(SampleLabels.item(0).hiddenCode());
        }
    }

    /** The script {@code shows/labels} reads the files with other decoders. */
    @Test
    void usualDesignsFitAndLeaveSamples() throws IOException {
        Path folder = Files.createDirectories(Path.of("target/label-samples"));
        Map<String, LabelDesign> designs = Map.of(
                "qr-sheet",
                LabelDesign.STANDARD,
                "qr-card",
                SampleLabels.sheet(LabelPaper.A4_10, Symbology.QR, LabelPart.values()),
                "qr-roll",
                SampleLabels.roll(60, 40, 203, Symbology.QR, LabelPart.LOGO, LabelPart.NAMES, LabelPart.HIDDEN_CODE),
                "qr-square",
                SampleLabels.roll(40, 40, 203, Symbology.QR, LabelPart.LOGO),
                "short-15mm",
                SampleLabels.roll(15, 15, 300, Symbology.QR_SHORT, LabelPart.LOGO, LabelPart.NAMES),
                "matrix-roll",
                SampleLabels.roll(50, 30, 203, Symbology.DATA_MATRIX, LabelPart.NAMES),
                "matrix-small",
                SampleLabels.roll(40, 20, 300, Symbology.DATA_MATRIX_HEALTHCARE));
        for (Map.Entry<String, LabelDesign> design : designs.entrySet()) {
            LabelPrintCheck.Printable proof = SampleLabels.proof(design.getValue(), SampleLabels.facts("L_1-26"));
            for (LabelFormat format : LabelFormat.values()) {
                Files.write(
                        folder.resolve(design.getKey() + "." + format.name().toLowerCase(Locale.ROOT)),
                        SampleLabels.file(
                                proof,
                                format,
                                Math.max(4, design.getValue().grid().labelsPerPage())));
            }
        }
        for (LogisticLabelFormat format : LogisticLabelFormat.values()) {
            Files.write(
                    folder.resolve("case-" + format + (format.isPdf() ? ".pdf" : ".zpl")),
                    format.write(List.of(unit("青山陈酿 Reserve 500 ml", "L_1-26", 600)), "Green Hill Cellars"));
        }
    }

    private static LogisticUnit unit(String product, String lot, int count) {
        return new LogisticUnit(
                "395060000000000215",
                List.of(new LogisticUnit.Content(SampleLabels.GTIN, product, SampleLabels.lot(lot), count)),
                "7F3KQ 1-" + count);
    }

    private static String text(LabelPrintCheck.Printable proof, LabelFormat format) throws IOException {
        byte[] file = SampleLabels.file(proof, format, 1);
        return format == LabelFormat.PDF ? pdfText(file) : new String(file, StandardCharsets.UTF_8);
    }

    private static String pdfText(byte[] file) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(file)) {
            return new PDFTextStripper().getText(pdf);
        }
    }
}
