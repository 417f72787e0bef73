package com.jitrace.app.goods.label.logistic;

import com.jitrace.app.goods.label.PrintedLot;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.Gs1Data;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.PrinterResolution;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lays out one GS1 logistic label of 100 by 148 mm: free text, data with GS1's English titles, and bar codes with the SSCC lowest. */
final class LogisticLabelLayout {
    private static final double WIDTH_MM = 100;
    private static final double MARGIN_MM = 5;
    private static final double TEXT_WIDTH_MM = WIDTH_MM - 2 * MARGIN_MM;

    /** GS1 asks for modules of at least 0.495 mm, and bars of at least 31.75 mm. */
    private static final double BAR_MODULE_MM = 0.5;

    private static final int BAR_HEIGHT_MODULES = 64;
    private static final double MATRIX_MODULE_MM = 0.75;

    private final List<LabelElement> figures = new ArrayList<>();
    private final LabelTypesetter typesetter;
    private final PrinterResolution resolution;
    private final double left;

    private LogisticLabelLayout(LabelTypesetter typesetter, LogisticLabelFormat format) {
        this.typesetter = typesetter;
        resolution = format.resolution();
        left = (format.grid().width() - WIDTH_MM) / 2 + MARGIN_MM;
    }

    static List<LabelElement> of(
            LogisticUnit unit, String sender, LogisticLabelFormat format, LabelTypesetter typesetter) {
        LogisticLabelLayout layout = new LogisticLabelLayout(typesetter, format);
        layout.heading(unit, sender);
        layout.data(unit);
        layout.symbols(unit);
        return layout.figures;
    }

    private void heading(LogisticUnit unit, String sender) {
        double widthBesideMatrix = 62;
        paragraph(sender, 9, 4.5, widthBesideMatrix, 1);
        paragraph(String.join(", ", unit.distinct(LogisticUnit.Content::product)), 15, 3.8, widthBesideMatrix, 3);
        paragraph(unit.items(), 29, 3, widthBesideMatrix, 1);
        figures.add(new LabelElement.Box(left, 31.5, TEXT_WIDTH_MM, 0.25));
    }

    private void data(LogisticUnit unit) {
        List<String> gtins = unit.distinct(LogisticUnit.Content::gtin);
        List<PrintedLot> lots = unit.distinct(LogisticUnit.Content::lot);
        field(unit.hasSscc() ? "SSCC" : "ID", unit.number(), 0, 0, TEXT_WIDTH_MM);
        field("CONTENT", gtins.size() == 1 ? gtins.getFirst() : "MIXED", 0, 1, 55);
        field("COUNT", String.valueOf(unit.count()), 58, 1, 32);
        field(
                "BATCH/LOT",
                lots.stream()
                        .map(PrintedLot::name)
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.joining(", ")),
                0,
                2,
                55);
        if (lots.size() == 1) {
            field(
                    lots.getFirst().expires().isPresent() ? "EXPIRY" : "BEST BEFORE",
                    LotDates.text(lots.getFirst().day()),
                    58,
                    2,
                    32);
        }
        figures.add(new LabelElement.Box(left, 65, TEXT_WIDTH_MM, 0.25));
    }

    /** GS1 allows content and count only for one product, and a lot only if all items share it. */
    private void symbols(LogisticUnit unit) {
        double module = resolution.nearest(MATRIX_MODULE_MM);
        if (!unit.hasSscc()) {
            figures.add(new LabelElement.Symbol(left, 72, module, new Barcode.Qr(unit.number())));
            return;
        }
        Gs1Data all = Gs1Data.of("00", unit.number());
        bars(all, 107);
        if (unit.distinct(LogisticUnit.Content::gtin).size() == 1) {
            LogisticUnit.Content first = unit.contents().getFirst();
            String count = String.valueOf(unit.count());
            // pairs of digits make the shortest bar code
            Gs1Data content = Gs1Data.of("02", first.gtin()).and("37", "0".repeat(count.length() % 2) + count);
            bars(content, 68);
            all = all.and(content.elements())
                    .and(unit.contents().size() == 1 ? first.lot().elements() : List.of());
        }
        Barcode.Gs1Matrix matrix = Barcode.Gs1Matrix.fitting(all);
        figures.add(new LabelElement.Symbol(
                resolution.nearest(left + TEXT_WIDTH_MM - matrix.side() * module), MARGIN_MM, module, matrix));
    }

    private void bars(Gs1Data data, double top) {
        Barcode barcode = new Barcode.Gs1Linear(data, BAR_HEIGHT_MODULES);
        double module = resolution.nearest(BAR_MODULE_MM);
        if ((barcode.widthModules() + 2 * barcode.quietModules()) * module > WIDTH_MM) {
            return; // a count of five digits or more, which the matrix still has
        }
        double size = 4.2;
        figures.add(new LabelElement.Symbol(centred(barcode.widthModules() * module), top, module, barcode));
        figures.add(new LabelElement.Text(
                centred(typesetter.width(data.readable(), size)),
                top + BAR_HEIGHT_MODULES * module + size,
                size,
                data.readable()));
    }

    private double centred(double width) {
        return resolution.nearest(left + (TEXT_WIDTH_MM - width) / 2);
    }

    private void field(String title, String value, double indent, int row, double width) {
        double baseline = 35.5 + row * 10.5;
        double sizeMin = 2.5;
        for (String line : typesetter.wrap(value, sizeMin, width, 1)) {
            figures.add(new LabelElement.Text(left + indent, baseline, 3, title));
            figures.add(typesetter.fit(new LabelElement.Text(left + indent, baseline + 6.3, 7, line), width));
        }
    }

    private void paragraph(String words, double baseline, double size, double width, int linesMax) {
        List<String> lines = typesetter.wrap(words, size, width, linesMax);
        for (int i = 0; i < lines.size(); i++) {
            figures.add(new LabelElement.Text(left, baseline + 1.2 * size * i, size, lines.get(i)));
        }
    }
}
