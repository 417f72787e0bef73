package com.jitrace.app.label;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes labels in ZPL II, one line each. */
public record ZplLabels(LabelPageGrid grid, PrinterResolution resolution, LabelTypesetter typesetter) {
    /** The largest magnification of {@code ^BQ}. */
    public static final int MODULE_DOTS_MAX = 10;

    /** The firmware moves a QR code down by the height of {@code ^BY}. */
    private static final int QR_OFFSET_DOTS = 10;

    /** A printer keeps these settings from whatever it printed before. */
    private static final String START = "^XA^LH0,0^BY2,3," + QR_OFFSET_DOTS + "^FWN^LRN^CI28";

    /** Other texts are sent as dots, so that none can hold a command or depend on the printer's fonts. Its hyphen is too wide for the layout. */
    private static final Pattern PLAIN_TEXT = Pattern.compile("[A-Za-z0-9 ().,:/]*");

    /** @param common printed on each label; the file's first line stores it in the printer's memory */
    public void write(List<LabelElement> common, Iterator<List<LabelElement>> labels, OutputStream out)
            throws IOException {
        String start = START + "^PW" + resolution.dots(grid.width()) + "^LL" + resolution.dots(grid.height());
        if (!common.isEmpty()) {
            LabelBitmap background = LabelBitmap.of(
                    common, new LabelElement.Box(0, 0, grid.width(), grid.height()), resolution, typesetter);
            // named after its content, so that a label never gets the picture of another run
            String name = "R:%08X.GRF".formatted(background.hex().hashCode());
            writeLine(
                    "~DG" + name + "," + background.bytes() + "," + background.bytesPerRow() + "," + background.hex(),
                    out);
            start += "^FO0,0^XG" + name + ",1,1^FS";
        }
        while (labels.hasNext()) {
            StringBuilder label = new StringBuilder(start);
            for (LabelElement figure : labels.next()) {
                label.append(field(figure));
            }
            writeLine(label + "^XZ", out);
        }
    }

    private static void writeLine(String line, OutputStream out) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private String field(LabelElement figure) throws IOException {
        return switch (figure) {
            case LabelElement.Text text
            when PLAIN_TEXT.matcher(text.line()).matches() ->
                "^FT" + dots(text.x(), text.baseline()) + "^A0N," + dots(text.size(), text.size()) + "^FD" + text.line()
                        + "^FS";
            case LabelElement.Text text ->
                graphic(
                        text,
                        new LabelElement.Box(
                                text.x(),
                                text.baseline() - text.size(),
                                typesetter.width(text.line(), text.size()) + 0.25,
                                1.3 * text.size()));
            case LabelElement.Image image ->
                graphic(image, new LabelElement.Box(image.x(), image.y(), image.width(), image.height()));
            case LabelElement.Box box -> box(box);
            case LabelElement.Symbol symbol -> symbol(symbol);
        };
    }

    private String symbol(LabelElement.Symbol symbol) {
        double module = symbol.module();
        return switch (symbol.barcode()) {
            case Barcode.Qr qr ->
                "^FO" + dots(symbol.x(), symbol.y() - resolution.millimetres(QR_OFFSET_DOTS)) + "^BQN,2,"
                        + resolution.dots(module) + "^FH^FDMA,"
                        + qr.text().replace("_", "_5F").replace("~", "_7E").replace("^", "_5E") + "^FS";
            // the escape character is #, which GS1's values cannot contain, unlike the usual _
            case Barcode.Gs1Matrix matrix ->
                "^FO" + dots(symbol.x(), symbol.y()) + "^BXN," + resolution.dots(module) + ",200," + matrix.side() + ","
                        + matrix.side() + ",6,#^FD" + matrix.data().encoded("#1") + "^FS";
            // bar by bar, because the printer's own choice of code sets could be wider than the label
            case Barcode.Gs1Linear linear ->
                linear.bars().stream()
                        .map(bar -> box(new LabelElement.Box(
                                resolution.nearest(symbol.x()) + bar.x() * module,
                                symbol.y(),
                                bar.width() * module,
                                bar.height() * module)))
                        .collect(Collectors.joining());
        };
    }

    private String box(LabelElement.Box box) {
        return "^FO" + dots(box.x(), box.y()) + "^GB" + dots(box.width(), box.height()) + ","
                + resolution.dots(Math.min(box.width(), box.height())) + "^FS";
    }

    private String graphic(LabelElement figure, LabelElement.Box area) throws IOException {
        LabelBitmap bitmap = LabelBitmap.of(List.of(figure), area, resolution, typesetter);
        return "^FO" + dots(area.x(), area.y()) + "^GFA," + bitmap.bytes() + "," + bitmap.bytes() + ","
                + bitmap.bytesPerRow() + "," + bitmap.hex() + "^FS";
    }

    private String dots(double first, double second) {
        return resolution.dots(first) + "," + resolution.dots(second);
    }
}
