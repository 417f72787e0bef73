package com.jitrace.app.label;

/**
 * Where labels lie on a page: in its middle, without gaps between rows.
 *
 * @param width of one label
 * @param pitch from the left edge of a label to that of the next
 */
public record LabelPageGrid(
        double pageWidth, double pageHeight, int columns, int rows, double width, double height, double pitch) {
    public static LabelPageGrid roll(double width, double height) {
        return new LabelPageGrid(width, height, 1, 1, width, height, width);
    }

    public static LabelPageGrid a4(int columns, int rows, double width, double height, double pitch) {
        return new LabelPageGrid(210, 297, columns, rows, width, height, pitch);
    }

    public int labelsPerPage() {
        return columns * rows;
    }

    double left(int position) {
        return (pageWidth - (columns - 1) * pitch - width) / 2 + (position % columns) * pitch;
    }

    double top(int position) {
        int row = position / columns;
        return (pageHeight - rows * height) / 2 + row * height;
    }
}
