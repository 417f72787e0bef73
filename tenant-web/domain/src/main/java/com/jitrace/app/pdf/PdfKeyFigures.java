package com.jitrace.app.pdf;

import java.awt.Color;
import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;

/** Draws a few large figures beside each other, each between its title and a remark. */
public record PdfKeyFigures(List<Figure> figures) {
    private static final float PADDING = 8;
    private static final float HEIGHT = 74;
    private static final Color GROUND = new Color(0xF3F5F8);

    public record Figure(String title, String figure, String remark) {}

    void draw(PdfPageFlow pages, PdfFonts fonts, LineBreaker lines, PDStructureElement part) throws IOException {
        pages.need(HEIGHT + PADDING);
        pages.down(PADDING / 2);
        float top = pages.y();
        float width = (PdfPageFlow.WIDTH + PADDING) / figures.size() - PADDING;
        float inner = width - 2 * PADDING;
        float x = PdfPageFlow.LEFT;
        for (Figure figure : figures) {
            pages.moveTo(top);
            pages.box(x, width, HEIGHT, GROUND);
            pages.down(PADDING);
            pages.line(
                    lines.of(figure.title(), inner, PdfTextStyle.SMALL.size()).getFirst(),
                    x + PADDING,
                    PdfTextStyle.SMALL,
                    part);
            pages.down(PdfTextStyle.SMALL.leading());
            PdfTextStyle large = PdfTextStyle.TITLE;
            float size = large.size() * Math.min(1, inner / Math.max(1, fonts.width(figure.figure(), large.size())));
            pages.line(
                    figure.figure(), x + PADDING, new PdfTextStyle(size, large.leading(), true, large.colour()), part);
            pages.down(large.leading());
            for (String line : lines.of(figure.remark(), inner, PdfTextStyle.SMALL.size())) {
                pages.line(line, x + PADDING, PdfTextStyle.SMALL, part);
                pages.down(PdfTextStyle.SMALL.leading());
            }
            x += width + PADDING;
        }
        pages.moveTo(top - HEIGHT - PADDING / 2);
    }
}
