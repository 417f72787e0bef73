package com.jitrace.app.goods.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.label.LabelElement;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.ImageType;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures rendered sheets against the margins and pitches of their label paper. */
class SheetPositionsTest {
    private static final double PIXELS_PER_MM = 12;
    private static final double TOLERANCE_MM = 0.2;

    @ParameterizedTest
    @CsvSource({
        "A4_24, 3, 8, 0, 0, 70, 37.125",
        "A4_21, 3, 7, 7.21, 15.15, 66.04, 38.1",
        "A4_65, 5, 13, 4.7, 10.7, 40.6, 21.2",
        "A4_8, 2, 4, 4.67, 13.04, 101.64, 67.73",
        "A4_10, 2, 5, 15, 18.5, 90, 52",
        "LETTER_10, 2, 5, 3.97, 12.7, 106.36, 50.8"
    })
    void eachLabelLiesWithinAFifthOfAMillimetre(
            LabelPaper stock, int columns, int rows, double left, double top, double across, double down)
            throws IOException {
        LabelPrintCheck.Printable proof =
                SampleLabels.proof(SampleLabels.sheet(stock, Symbology.DATA_MATRIX), SampleLabels.facts(""));
        LabelElement.Symbol symbol = proof.layout().symbol();
        double side = symbol.module() * symbol.barcode().widthModules();
        try (PDDocument pdf = Loader.loadPDF(SampleLabels.file(proof, LabelFormat.PDF, columns * rows))) {
            assertThat(pdf.getNumberOfPages()).isOne();
            assertThat(pdf.getDocumentCatalog().getViewerPreferences().getPrintScaling())
                    .isEqualTo("None");
            BufferedImage page =
                    new PDFRenderer(pdf).renderImageWithDPI(0, (float) (PIXELS_PER_MM * 25.4), ImageType.GRAY);
            double worst = 0;
            for (int row = 0; row < rows; row++) {
                for (int column = 0; column < columns; column++) {
                    worst = Math.max(
                            worst,
                            deviation(
                                    page,
                                    left + column * across + symbol.x(),
                                    top + row * down + symbol.y(),
                                    side,
                                    symbol.module()));
                }
            }
            System.out.printf(Locale.ROOT, "sheet %s: worst of %d labels %.2f mm%n", stock, columns * rows, worst);
            assertThat(worst).isLessThan(TOLERANCE_MM);
        }
    }

    /** Of the four edges of all ink in the symbol's place and its empty border. */
    private static double deviation(BufferedImage page, double left, double top, double side, double border) {
        Rectangle ink = new Rectangle(0, 0, -1, -1);
        for (int y = (int) ((top - border) * PIXELS_PER_MM); y < (top + side + border) * PIXELS_PER_MM; y++) {
            for (int x = (int) ((left - border) * PIXELS_PER_MM); x < (left + side + border) * PIXELS_PER_MM; x++) {
                if (page.getRaster().getSample(x, y, 0) < 128) {
                    ink.add(new Rectangle(x, y, 1, 1));
                }
            }
        }
        return Stream.of(
                        ink.getMinX() / PIXELS_PER_MM - left,
                        ink.getMinY() / PIXELS_PER_MM - top,
                        ink.getMaxX() / PIXELS_PER_MM - left - side,
                        ink.getMaxY() / PIXELS_PER_MM - top - side)
                .mapToDouble(Math::abs)
                .max()
                .orElseThrow();
    }
}
