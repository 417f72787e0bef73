package com.jitrace.app.label;

import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws one label as SVG in its real size. Texts state their width, because the viewer may have only a wider font. */
public final class SvgLabel {
    private SvgLabel() {}

    public static String of(
            LabelPageGrid grid, List<LabelElement> common, List<LabelElement> own, LabelTypesetter typesetter) {
        return """
    <svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" viewBox="0 0 %1$s %2$s" width="%1$smm" height="%2$smm"
     font-family="Liberation Sans, Arial, Helvetica, sans-serif" text-rendering="geometricPrecision">
    <rect width="%1$s" height="%2$s" fill="#fff"/>
    %3$s
    </svg>
    """.formatted(
                        grid.width(),
                        grid.height(),
                        Stream.concat(common.stream(), own.stream())
                                .map(figure -> element(figure, typesetter))
                                .collect(Collectors.joining("\n")));
    }

    private static String element(LabelElement figure, LabelTypesetter typesetter) {
        return switch (figure) {
            case LabelElement.Text text ->
                String.format(
                        Locale.ROOT,
                        "<text x=\"%.3f\" y=\"%.3f\" font-size=\"%.3f\" textLength=\"%.3f\" lengthAdjust=\"spacingAndGlyphs\">%s</text>",
                        text.x(),
                        text.baseline(),
                        text.size(),
                        typesetter.width(text.line(), text.size()),
                        text.line().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
            case LabelElement.Box box -> "<rect " + area(box.x(), box.y(), box.width(), box.height()) + "/>";
            case LabelElement.Image image ->
                "<image " + area(image.x(), image.y(), image.width(), image.height())
                        + " xlink:href=\"data:image/jpeg;base64,"
                        + Base64.getEncoder().encodeToString(image.logo().jpeg()) + "\"/>";
            case LabelElement.Symbol symbol ->
                String.format(
                        Locale.ROOT,
                        "<path transform=\"translate(%.3f %.3f) scale(%.5f)\" d=\"%s\"/>",
                        symbol.x(),
                        symbol.y(),
                        symbol.module(),
                        path(symbol.barcode()));
        };
    }

    private static String area(double x, double y, double width, double height) {
        return String.format(Locale.ROOT, "x=\"%.3f\" y=\"%.3f\" width=\"%.3f\" height=\"%.3f\"", x, y, width, height);
    }

    private static String path(Barcode barcode) {
        return barcode.bars().stream()
                .map(bar -> "M" + bar.x() + " " + bar.y() + "h" + bar.width() + "v" + bar.height() + "h-" + bar.width()
                        + "z")
                .collect(Collectors.joining());
    }
}
