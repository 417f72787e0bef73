package com.jitrace.app.goods.code;

import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.PdfLabelWriter;
import com.jitrace.app.pdf.PdfCaptions;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.util.Matrix;
import org.jspecify.annotations.Nullable;

/** Labels as PDF, for A4 sheets of 3 by 8 labels of 70 by 37 mm: the QR code on the left, its text beside it. */
final class LabelSheetPdfWriter implements Closeable {
    static final int LABELS_PER_PAGE = 24;

    static final int SMALL_TEXTS_MAX = 3;

    private static final int COLUMNS = 3;
    private static final float POINTS_PER_MM = 72 / 25.4f;
    private static final float WIDTH_MM = 70;
    private static final float HEIGHT_MM = 37.125f;

    /** Office printers cannot print nearer to the edge of the sheet; it is also the code's quiet zone. */
    private static final float MARGIN_MM = 6;

    private static final float CODE_MM = HEIGHT_MM - 2 * MARGIN_MM;
    private static final float GAP_MM = 3.5f;
    private static final float LETTER_MM = 2.7f;
    private static final float SMALL_LETTER_MM = 1.8f;
    private static final float SMALL_GAP_MM = 2.1f;
    private static final int SMALL_TEXT_LINES_MAX = 3;
    private static final int FIRST_LINE_SYMBOLS = 10;

    /** In memory, because the codes are secret and a temporary file would lie outside the product's folder. */
    private final PDDocument document = new PDDocument(IOUtils.createMemoryOnlyStreamCache());

    private final PDType0Font font;
    private final List<String> smallTexts;
    private @Nullable PdfCaptions captions;

    /** @param smallTexts printed on each label */
    LabelSheetPdfWriter(List<String> smallTexts) throws IOException {
        this.smallTexts = smallTexts;
        PdfLabelWriter.forbidScaling(document);
        // a standard font would make the library search the machine's fonts
        try (InputStream file =
                PDDocument.class.getResourceAsStream("/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf")) {
            font = PDType0Font.load(document, file);
        }
    }

    /** Adds a page with at most {@link #LABELS_PER_PAGE} labels. */
    void addPage(String gtin, List<String> codes, UnaryOperator<String> link) throws IOException {
        PDPage page = new PDPage(PDRectangle.A4);
        document.addPage(page);
        try (PDPageContentStream ink = new PDPageContentStream(document, page)) {
            ink.transform(new Matrix(POINTS_PER_MM, 0, 0, POINTS_PER_MM, 0, PDRectangle.A4.getHeight()));
            for (int i = 0; i < codes.size(); i++) {
                int row = i / COLUMNS;
                ink.saveGraphicsState();
                ink.transform(
                        Matrix.getTranslateInstance(i % COLUMNS * WIDTH_MM + MARGIN_MM, -row * HEIGHT_MM - MARGIN_MM));
                String code = codes.get(i);
                write(
                        ink,
                        List.of(
                                "(01)" + gtin,
                                "(21)" + code.substring(0, FIRST_LINE_SYMBOLS),
                                code.substring(FIRST_LINE_SYMBOLS)));
                draw(ink, new Barcode.Qr(link.apply(code)).modules());
                ink.restoreGraphicsState();
            }
        }
    }

    private void write(PDPageContentStream ink, List<String> lines) throws IOException {
        ink.beginText();
        ink.setFont(font, LETTER_MM);
        ink.setLeading(GAP_MM);
        ink.newLineAtOffset(CODE_MM + GAP_MM, smallTexts.isEmpty() ? -CODE_MM / 2 + LETTER_MM : -LETTER_MM);
        for (String line : lines) {
            ink.showText(line);
            ink.newLine();
        }
        ink.setLeading(SMALL_GAP_MM);
        for (String text : smallTexts) {
            captions()
                    .write(
                            ink,
                            text,
                            SMALL_LETTER_MM,
                            WIDTH_MM - 2 * MARGIN_MM - CODE_MM - GAP_MM,
                            SMALL_TEXT_LINES_MAX);
        }
        ink.endText();
    }

    /** Made on demand, because their fonts are large and most labels of items need none. */
    private PdfCaptions captions() throws IOException {
        if (captions == null) {
            captions = new PdfCaptions(document);
        }
        return captions;
    }

    private static void draw(PDPageContentStream ink, ByteMatrix modules) throws IOException {
        ink.transform(Matrix.getScaleInstance(CODE_MM / modules.getWidth(), -CODE_MM / modules.getWidth()));
        for (Barcode.Bar bar : Barcode.Qr.barsOf(modules)) {
            ink.addRect(bar.x(), bar.y(), bar.width(), 1);
        }
        ink.fill();
    }

    void writeTo(OutputStream out) throws IOException {
        document.save(out);
    }

    @Override
    public void close() throws IOException {
        document.close();
        if (captions != null) {
            captions.close();
        }
    }
}
