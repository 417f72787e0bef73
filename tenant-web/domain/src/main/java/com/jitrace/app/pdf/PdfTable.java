package com.jitrace.app.pdf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;

/** Draws a table in small type. A row stays on one page, and each page repeats the header. */
record PdfTable(PdfPageFlow pages, LineBreaker lines, PDStructureElement table, List<Integer> shares) {
    private static final float PADDING = 3;
    private static final PdfTextStyle CELL = PdfTextStyle.SMALL.in(PdfTextStyle.INK);

    void draw(List<String> header, List<List<String>> rows) throws IOException {
        pages.down(PADDING);
        pages.need(4 * CELL.leading());
        row(wrapped(header), "TH", PdfTextStyle.SMALL);
        for (List<String> row : rows) {
            List<List<String>> cells = wrapped(row);
            float before = pages.y();
            pages.need(height(cells) + 2 * PADDING);
            if (pages.y() > before) {
                row(wrapped(header), "TH", PdfTextStyle.SMALL);
            }
            row(cells, "TD", CELL);
        }
        pages.down(PADDING);
    }

    List<String> shortened(List<String> row) {
        List<String> name = lines.of(row.getFirst(), width(0) - 2 * PADDING - 2 * CELL.size(), CELL.size());
        List<String> cells = new ArrayList<>(row);
        if (name.size() > 1) {
            cells.set(0, name.getFirst() + "…");
        }
        return cells;
    }

    private List<List<String>> wrapped(List<String> cells) throws IOException {
        List<List<String>> all = new ArrayList<>();
        for (int column = 0; column < cells.size(); column++) {
            all.add(lines.of(cells.get(column), width(column) - 2 * PADDING, CELL.size()));
        }
        return all;
    }

    private void row(List<List<String>> cells, String type, PdfTextStyle style) throws IOException {
        PDStructureElement row = pages.tags().part("TR", table);
        float top = pages.y();
        float x = PdfPageFlow.LEFT;
        for (int column = 0; column < cells.size(); column++) {
            PDStructureElement cell = pages.tags().part(type, row);
            pages.moveTo(top);
            for (String line : cells.get(column)) {
                pages.line(line, x, style, cell);
                pages.down(style.leading());
            }
            x += width(column);
        }
        pages.moveTo(top - height(cells) - PADDING);
        pages.box(PdfPageFlow.LEFT, PdfPageFlow.WIDTH, 0.4f, PdfTextStyle.RULE);
        pages.down(PADDING);
    }

    private float width(int column) {
        return PdfPageFlow.WIDTH
                * shares.get(column)
                / shares.stream().mapToInt(Integer::intValue).sum();
    }

    private static float height(List<List<String>> cells) {
        return cells.stream().mapToInt(List::size).max().orElse(1) * CELL.leading();
    }
}
