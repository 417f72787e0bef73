package com.jitrace.app.web.console.trace;

import java.util.List;
import org.apache.commons.text.StringEscapeUtils;

/**
 * Draws a trace as SVG: levels from left to right, one row for each stop, and a line to the previous stop. Stops from which the trace can continue
 * are links. The table beside it has the same content.
 */
final class TraceTreeDrawing {
    private static final int COLUMN = 330;
    private static final int ROW = 40;
    private static final int BOX_WIDTH = 300;
    private static final int BOX_HEIGHT = 30;
    private static final int MARGIN = 6;
    private static final int LETTERS_MAX = 38;
    /** First code point of the scripts with wide characters. */
    private static final int WIDE_FROM = 0x2E80;

    /**
     * A stop.
     *
     * @param address of the page with the trace from this stop, or ""
     * @param gone whether it was separated from the previous stop
     */
    record Stop(int before, int depth, String label, String title, String address, boolean sealed, boolean gone) {}

    private TraceTreeDrawing() {}

    /** The drawing as one SVG element; all texts are escaped. */
    static String of(List<Stop> stops, String title, String description) {
        int[] rows = rows(stops);
        int depth = stops.stream().mapToInt(Stop::depth).max().orElse(0);
        int width = depth * COLUMN + BOX_WIDTH + 2 * MARGIN;
        int height = stops.size() * ROW + 2 * MARGIN;
        StringBuilder svg = new StringBuilder();
        svg.append("<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"genealogy\" role=\"group\" width=\"")
                .append(width)
                .append("\" height=\"")
                .append(height)
                .append("\" viewBox=\"0 0 ")
                .append(width)
                .append(' ')
                .append(height)
                .append("\" aria-labelledby=\"g-title g-desc\"><title id=\"g-title\">")
                .append(escaped(title))
                .append("</title><desc id=\"g-desc\">")
                .append(escaped(description))
                .append("</desc>");
        for (int i = 0; i < stops.size(); i++) {
            if (stops.get(i).before() >= 0) {
                line(svg, stops, rows, i);
            }
        }
        for (int i = 0; i < stops.size(); i++) {
            box(svg, stops.get(i), rows[i]);
        }
        return svg.append("</svg>").toString();
    }

    /** The row of each stop, in depth-first order so that lines do not cross. */
    private static int[] rows(List<Stop> stops) {
        int[] rows = new int[stops.size()];
        int next = 0;
        for (int i = 0; i < stops.size(); i++) {
            if (stops.get(i).before() < 0) {
                next = place(stops, rows, i, next);
            }
        }
        return rows;
    }

    private static int place(List<Stop> stops, int[] rows, int stop, int row) {
        rows[stop] = row;
        int next = row + 1;
        for (int i = stop + 1; i < stops.size(); i++) {
            if (stops.get(i).before() == stop) {
                next = place(stops, rows, i, next);
            }
        }
        return next;
    }

    private static void line(StringBuilder svg, List<Stop> stops, int[] rows, int i) {
        Stop stop = stops.get(i);
        int fromX = MARGIN + stops.get(stop.before()).depth() * COLUMN + BOX_WIDTH / 2;
        int fromY = MARGIN + rows[stop.before()] * ROW + BOX_HEIGHT;
        int toX = MARGIN + stop.depth() * COLUMN;
        int toY = MARGIN + rows[i] * ROW + BOX_HEIGHT / 2;
        svg.append("<path d=\"M")
                .append(fromX)
                .append(' ')
                .append(fromY)
                .append('V')
                .append(toY)
                .append('H')
                .append(toX)
                .append("\" fill=\"none\" stroke=\"var(--soft)\"")
                .append(stop.gone() ? " stroke-dasharray=\"4 4\"" : "")
                .append("/>");
    }

    private static void box(StringBuilder svg, Stop stop, int row) {
        int x = MARGIN + stop.depth() * COLUMN;
        int y = MARGIN + row * ROW;
        boolean link = !stop.address().isEmpty();
        svg.append(link ? "<a href=\"" + escaped(stop.address()) + "\">" : "<g>")
                .append("<title>")
                .append(escaped(stop.title()))
                .append("</title><rect x=\"")
                .append(x)
                .append("\" y=\"")
                .append(y)
                .append("\" width=\"")
                .append(BOX_WIDTH)
                .append("\" height=\"")
                .append(BOX_HEIGHT)
                .append("\" rx=\"6\" fill=\"")
                .append(stop.sealed() ? "var(--none-bg)" : "var(--panel)")
                .append("\" stroke=\"")
                .append(link ? "var(--accent)" : "var(--soft)")
                .append("\"/><text x=\"")
                .append(x + 8)
                .append("\" y=\"")
                .append(y + 20)
                .append("\" font-size=\"13\" fill=\"var(--ink)\">")
                .append(escaped(shortened(stop.label())))
                .append("</text>")
                .append(link ? "</a>" : "</g>");
    }

    /** The label shortened to the width of a box; a Chinese character counts as two letters. */
    static String shortened(String label) {
        int room = 0;
        for (int at = 0; at < label.length(); at = label.offsetByCodePoints(at, 1)) {
            room += label.codePointAt(at) >= WIDE_FROM ? 2 : 1;
            if (room > LETTERS_MAX) {
                return label.substring(0, Math.max(0, label.offsetByCodePoints(at, -1))) + "…";
            }
        }
        return label;
    }

    static String escaped(String text) {
        return StringEscapeUtils.escapeXml10(text);
    }
}
