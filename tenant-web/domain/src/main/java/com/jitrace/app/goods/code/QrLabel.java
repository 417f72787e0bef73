package com.jitrace.app.goods.code;

import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.jitrace.app.label.Barcode;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.text.StringEscapeUtils;

/** A label for printing: the Digital Link as a QR code (ISO/IEC 18004) above its text, as SVG with one path. */
public final class QrLabel {

    /** Width of the empty border that the standard requires. */
    private static final int QUIET_MODULES = 4;

    /** Largest height of the letters; one module is one millimetre. */
    private static final double TEXT_MODULES = 3.2;

    private static final int TEXT_LINES = 2;

    /** Sum of the margins on both sides of the text. */
    private static final int TEXT_MARGIN_MODULES = 3;

    /** Ratio of a letter's width to its height: the widest of the common fixed-width printer fonts, rounded up. */
    static final double LETTER_WIDTH = 0.62;

    private QrLabel() {}

    /** The label of an item. Link, GTIN and code need no XML escapes. */
    public static String svg(String link, String gtin, String code) {
        return svg(link, gtin, code, List.of());
    }

    /** The same with further lines of any text below. */
    static String svg(String link, String gtin, String code, List<String> further) {
        ByteMatrix modules = new Barcode.Qr(link).modules();
        int size = modules.getWidth() + 2 * QUIET_MODULES;
        double height = size + (TEXT_LINES + further.size()) * (TEXT_MODULES + 1);
        List<String> lines = List.of("(01)" + gtin, "(21)" + code);
        double letters = letterModules(lines, size);
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + size + " " + height + "\" width=\"" + size
                + "mm\" height=\"" + height + "mm\"><title>" + code + "</title><rect width=\"100%\" height=\"100%\""
                + " fill=\"#fff\"/><path shape-rendering=\"crispEdges\" d=\"" + path(modules) + "\"/>"
                + text(lines.get(0), size, size + TEXT_MODULES - 1, letters)
                + text(lines.get(1), size, size + 2 * TEXT_MODULES, letters) + further(further, size, letters)
                + "</svg>\n";
    }

    private static String further(List<String> lines, int size, double lettersMax) {
        StringBuilder svg = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            // a Chinese character is as wide as two letters
            double letters =
                    Math.min(lettersMax, letterModules(List.of(line.replaceAll("[^\\x00-\\u2e7f]", "mm")), size));
            svg.append(text(
                    StringEscapeUtils.escapeXml10(line),
                    size,
                    size + 2 * TEXT_MODULES + (i + 1) * (TEXT_MODULES + 1),
                    letters));
        }
        return svg.toString();
    }

    /** The largest height at which the longest line fits on the label, the same for all lines; in modules, rounded down to hundredths. */
    private static double letterModules(List<String> lines, int size) {
        int longest = lines.stream().mapToInt(String::length).max().orElse(1);
        double fitting = (size - TEXT_MARGIN_MODULES) / (longest * LETTER_WIDTH);
        return Math.min(TEXT_MODULES, Math.floor(fitting * 100) / 100);
    }

    private static String path(ByteMatrix modules) {
        return Barcode.Qr.barsOf(modules).stream()
                .map(bar -> "M" + (bar.x() + QUIET_MODULES) + " " + (bar.y() + QUIET_MODULES) + "h" + bar.width()
                        + "v1h-" + bar.width() + "z")
                .collect(Collectors.joining());
    }

    /** The label in ZPL II, 40 by 40 mm at 203 dpi; the printer draws the code. A tilde in the link would begin a command, so it is escaped. */
    static String zpl(String link, String gtin, String code) {
        return "^XA^LH0,0^BY2,3,10^PW320^LL320^FO57,14^BQN,2,5^FH^FDMA,"
                + link.replace("_", "_5F").replace("~", "_7E") + "^FS" + "^FO0,270^A0N,20,20^FB320,1,0,C^FD(01)" + gtin
                + "^FS^FO0,293^A0N,20,20^FB320,1,0,C^FD(21)" + code + "^FS^XZ\r\n";
    }

    private static String text(String words, int size, double y, double letters) {
        return "<text x=\"" + size / 2.0 + "\" y=\"" + y + "\" font-family=\"monospace\" font-size=\"" + letters
                + "\" text-anchor=\"middle\">" + words + "</text>";
    }
}
