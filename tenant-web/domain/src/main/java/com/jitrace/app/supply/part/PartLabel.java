package com.jitrace.app.supply.part;

import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelPageGrid;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.PdfLabelWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The label of a part, for A4 sheets of 24.
 *
 * @param lines below its code, the most important first
 */
public record PartLabel(String link, String code, List<String> lines) {
    /** A file is put together in memory. */
    public static final int LABELS_PER_FILE_MAX = 2_400;

    private static final LabelPageGrid GRID = LabelPageGrid.a4(3, 8, 70, 37.125, 70);
    private static final double MARGIN_MM = 5.5;
    private static final double SYMBOL_MM = 22;
    private static final double GAP_MM = 3;
    private static final double LETTER_MM = 2.6;
    private static final double LINE_MM = 3.6;
    private static final double TEXT_WIDTH_MM = GRID.width() - 2 * MARGIN_MM - SYMBOL_MM - GAP_MM;

    /** In this many times their room, long lines are printed smaller before they are cut. */
    private static final double SHRINKING_MAX = 1.6;

    static byte[] pdf(List<PartLabel> labels) {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            PdfLabelWriter.write(
                    GRID,
                    List.of(),
                    labels.stream().map(label -> label.figures(typesetter)).iterator(),
                    pdf);
        } catch (IOException e) {
            throw new UncheckedIOException("the labels cannot be written", e);
        }
        return pdf.toByteArray();
    }

    private List<LabelElement> figures(LabelTypesetter typesetter) {
        Barcode.Qr symbol = new Barcode.Qr(link);
        List<LabelElement> figures = new ArrayList<>(List.of(new LabelElement.Symbol(
                MARGIN_MM, (GRID.height() - SYMBOL_MM) / 2, SYMBOL_MM / symbol.widthModules(), symbol)));
        Stream.concat(Stream.of(code), lines.stream())
                .flatMap(line -> typesetter.wrap(line, LETTER_MM, TEXT_WIDTH_MM * SHRINKING_MAX, 1).stream())
                .forEach(line -> figures.add(typesetter.fit(
                        new LabelElement.Text(
                                MARGIN_MM + SYMBOL_MM + GAP_MM, MARGIN_MM + figures.size() * LINE_MM, LETTER_MM, line),
                        TEXT_WIDTH_MM)));
        return figures;
    }
}
