package com.jitrace.app.label;

import com.ibm.icu.text.Bidi;
import java.awt.geom.AffineTransform;
import java.awt.geom.PathIterator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.StringEscapeUtils;

/** Draws one label as SVG in its real size. Texts state their width, because the viewer may have only a wider font. */
public final class SvgLabel {
    private SvgLabel() {}

    public static String of(
            LabelPageGrid grid, List<LabelElement> common, List<LabelElement> own, LabelTypesetter typesetter) {
        return """
    <svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" viewBox="0 0 %1$s %2$s" width="%1$smm" height="%2$smm"
     font-family="Liberation Sans, Arial, Helvetica, sans-serif" text-rendering="geometricPrecision" xml:space="preserve">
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
            case LabelElement.Text text when isReordered(text.line()) -> outlines(text, typesetter);
            case LabelElement.Text text ->
                String.format(
                        Locale.ROOT,
                        "<text x=\"%.3f\" y=\"%.3f\" font-size=\"%.3f\" textLength=\"%.3f\" lengthAdjust=\"spacingAndGlyphs\">%s</text>",
                        text.x(),
                        text.baseline(),
                        text.size(),
                        typesetter.width(text.line(), text.size()),
                        StringEscapeUtils.escapeXml10(text.line()));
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

    /** A line is in drawing order already, and a viewer would reverse its right-to-left letters again. */
    private static boolean isReordered(String line) {
        return Bidi.requiresBidi(line.toCharArray(), 0, line.length());
    }

    private static String outlines(LabelElement.Text text, LabelTypesetter typesetter) {
        StringBuilder path = new StringBuilder();
        double[] points = new double[6];
        try {
            PathIterator segments = typesetter
                    .outline(text)
                    .getPathIterator(AffineTransform.getTranslateInstance(text.x(), text.baseline()));
            for (; !segments.isDone(); segments.next()) {
                path.append(String.format(
                        Locale.ROOT,
                        switch (segments.currentSegment(points)) {
                            case PathIterator.SEG_MOVETO -> "M%.3f %.3f";
                            case PathIterator.SEG_LINETO -> "L%.3f %.3f";
                            case PathIterator.SEG_QUADTO -> "Q%.3f %.3f %.3f %.3f";
                            case PathIterator.SEG_CUBICTO -> "C%.3f %.3f %.3f %.3f %.3f %.3f";
                            default -> "Z";
                        },
                        Arrays.stream(points).boxed().toArray()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the fonts cannot be read", e);
        }
        return "<path d=\"" + path + "\"/>";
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
