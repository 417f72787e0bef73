package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;

class LabelSheetPdfWriterTest {
    private static final String GTIN = "09506000134352";
    private static final String SITE = "https://codes.example/01/" + GTIN + "/21/";

    @Test
    void eachLabelCutFromAPrintedSheetScansAsItsOwnLink() throws Exception {
        List<String> codes =
                IntStream.range(10, 34).mapToObj(i -> "WWWWWMMMMM00000000" + i).toList();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (LabelSheetPdfWriter sheets = new LabelSheetPdfWriter(List.of())) {
            sheets.addPage(GTIN, codes, code -> SITE + code);
            sheets.writeTo(file);
        }
        try (PDDocument document = Loader.loadPDF(file.toByteArray())) {
            BufferedImage sheet = new PDFRenderer(document).renderImageWithDPI(0, 200);
            int width = sheet.getWidth() / 3;
            int height = sheet.getHeight() / 8;
            for (int i = 0; i < codes.size(); i++) {
                int[] label = sheet.getRGB(i % 3 * width, i / 3 * height, width, height, null, 0, width);
                assertThat(new QRCodeReader()
                                .decode(new BinaryBitmap(
                                        new HybridBinarizer(new RGBLuminanceSource(width, height, label))))
                                .getText())
                        .isEqualTo(SITE + codes.get(i));
            }
        }
    }

    @Test
    void noCharacterOfALinkIsACommandForALabelPrinter() {
        assertThat(QrLabel.zpl("https://a.example/~b_c", GTIN, "CODE"))
                .startsWith("^XA")
                .contains("^FH^FDMA,https://a.example/_7Eb_5Fc^FS", "(21)CODE^FS^XZ");
    }

    @Test
    void theLinesOfPacksArePrintedWholeAndAsText() throws Exception {
        List<String> lines = List.of("Contains sulphites, milk & egg; store <25 °C, away from light", "过量饮酒有害健康");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (LabelSheetPdfWriter sheets = new LabelSheetPdfWriter(lines)) {
            sheets.addPage(GTIN, List.of("WWWWWMMMMM0000000010"), code -> SITE + code);
            sheets.writeTo(file);
        }

        try (PDDocument document = Loader.loadPDF(file.toByteArray())) {
            assertThat(new PDFTextStripper().getText(document))
                    .containsIgnoringWhitespaces(lines.toArray(String[]::new));
        }
        assertThat(QrLabel.svg(SITE, GTIN, "CODE", lines)).contains("milk &amp; egg; store &lt;25 °C", lines.getLast());
    }
}
