package com.jitrace.app.pdf;

import java.awt.Color;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.jspecify.annotations.Nullable;

/** A4 pages that are filled from top to bottom; lengths are in points from the left edge and from the bottom. A right-to-left page is mirrored. */
final class PdfPageFlow {
    static final float LEFT = 57;
    static final float WIDTH = PDRectangle.A4.getWidth() - 2 * LEFT;
    private static final float TOP = PDRectangle.A4.getHeight() - 54;
    private static final float BOTTOM = 66;
    private static final float FOOT = 38;

    /** Width of the outline that makes text bold, relative to the font size; the fonts have no bold version. */
    private static final float BOLD_STROKE = 0.028f;

    private static final float MARK_STROKE = 0.12f;

    /** Distance from the top of a line to its base line, relative to the line height. */
    private static final float BASE = 0.76f;

    private final PDDocument pdf;
    private final PdfFonts fonts;
    private final int pagesMax;
    private final Clock clock;
    private final long until;
    private final boolean rightToLeft;
    private final PdfStructureTags tags = new PdfStructureTags();
    private @Nullable PDPageContentStream open;
    private PDPage page = new PDPage(PDRectangle.A4);
    private float y;

    /** @param until milliseconds since 1970, UTC; drawing throws {@link PdfTimeoutException} after this time */
    PdfPageFlow(PDDocument pdf, PdfFonts fonts, Clock clock, long until, int pagesMax, boolean rightToLeft)
            throws IOException {
        this.rightToLeft = rightToLeft;
        this.pagesMax = pagesMax;
        this.pdf = pdf;
        this.fonts = fonts;
        this.clock = clock;
        this.until = until;
        turn();
    }

    PdfStructureTags tags() {
        return tags;
    }

    /** The top of the next element. */
    float y() {
        return y;
    }

    void down(float height) {
        y -= height;
    }

    void moveTo(float top) {
        y = top;
    }

    /** Begins a new page when this height does not fit on the present one. */
    void need(float height) throws IOException {
        if (clock.millis() > until) {
            throw new PdfTimeoutException("a paper took too long to draw");
        }
        if (y - height < BOTTOM) {
            turn();
        }
    }

    private void turn() throws IOException {
        close();
        if (pdf.getNumberOfPages() >= pagesMax) {
            throw new IllegalStateException("a paper of more than " + pagesMax + " pages");
        }
        page = new PDPage(PDRectangle.A4);
        pdf.addPage(page);
        open = new PDPageContentStream(pdf, page);
        y = TOP;
    }

    /** The content stream of the present page; throws after {@link #close}. */
    private PDPageContentStream ink() {
        if (open == null) {
            throw new IllegalStateException("the last page is closed");
        }
        return open;
    }

    private float leftEdge(float x, float width) {
        return rightToLeft ? PDRectangle.A4.getWidth() - x - width : x;
    }

    /** Draws one line at the present position without moving down. */
    void line(String text, float x, PdfTextStyle style, PDStructureElement part) throws IOException {
        if (text.isEmpty()) {
            return;
        }
        PDPageContentStream ink = ink();
        ink.beginMarkedContent(COSName.getPDFName(part.getStructureType()), tags.mark(page, part));
        write(ink, text, x, y - style.leading() * BASE, style);
        ink.endMarkedContent();
    }

    private void write(PDPageContentStream ink, String text, float x, float base, PdfTextStyle style)
            throws IOException {
        ink.beginText();
        ink.setNonStrokingColor(style.colour());
        ink.setStrokingColor(style.colour());
        ink.setLineWidth(style.size() * BOLD_STROKE);
        ink.setRenderingMode(style.bold() ? RenderingMode.FILL_STROKE : RenderingMode.FILL);
        ink.newLineAtOffset(leftEdge(x, fonts.width(text, style.size())), base);
        for (PdfFonts.Run run : fonts.runs(text)) {
            ink.setFont(run.font(), style.size());
            ink.showText(run.words());
        }
        ink.endText();
    }

    /** Draws a symbol beside a line. It is marked as decoration, because the line says the same in words. */
    void mark(PdfStatusIcon mark, float x, PdfTextStyle style) throws IOException {
        PDPageContentStream ink = ink();
        float base = y - style.leading() * BASE;
        float left = leftEdge(x, style.size());
        ink.beginMarkedContent(COSName.ARTIFACT);
        ink.setStrokingColor(style.colour());
        ink.setLineWidth(style.size() * MARK_STROKE);
        for (List<Float> stroke : mark.strokes()) {
            ink.moveTo(left + stroke.get(0) * style.size(), base + stroke.get(1) * style.size());
            for (int i = 2; i < stroke.size(); i += 2) {
                ink.lineTo(left + stroke.get(i) * style.size(), base + stroke.get(i + 1) * style.size());
            }
            ink.stroke();
        }
        ink.endMarkedContent();
    }

    /** Draws a filled box from the present position downwards; it is marked as decoration. */
    void box(float x, float width, float height, Color colour) throws IOException {
        PDPageContentStream ink = ink();
        ink.beginMarkedContent(COSName.ARTIFACT);
        ink.setNonStrokingColor(colour);
        ink.addRect(leftEdge(x, width), y - height, width, height);
        ink.fill();
        ink.endMarkedContent();
    }

    /** Draws a line around the page, at this distance from its edges; it is marked as decoration. */
    void frame(float inset, float stroke, Color colour) throws IOException {
        PDPageContentStream ink = ink();
        ink.beginMarkedContent(COSName.ARTIFACT);
        ink.setStrokingColor(colour);
        ink.setLineWidth(stroke);
        ink.addRect(inset, inset, PDRectangle.A4.getWidth() - 2 * inset, PDRectangle.A4.getHeight() - 2 * inset);
        ink.stroke();
        ink.endMarkedContent();
    }

    /** Draws a picture with its top at the present position. */
    void picture(PDImageXObject image, float x, float width, float height, PDStructureElement part) throws IOException {
        PDPageContentStream ink = ink();
        ink.beginMarkedContent(COSName.getPDFName(part.getStructureType()), tags.mark(page, part));
        ink.drawImage(image, leftEdge(x, width), y - height, width, height);
        ink.endMarkedContent();
    }

    /** Draws rows of squares, dark where true, with the top at the present position. */
    void squares(boolean[][] rows, float x, float side, PDStructureElement part) throws IOException {
        PDPageContentStream ink = ink();
        float module = side / rows.length;
        ink.beginMarkedContent(COSName.getPDFName(part.getStructureType()), tags.mark(page, part));
        ink.setNonStrokingColor(Color.BLACK);
        for (int row = 0; row < rows.length; row++) {
            for (int column = 0; column < rows.length; column++) {
                if (rows[row][column]) {
                    ink.addRect(leftEdge(x, side) + column * module, y - (row + 1) * module, module, module);
                }
            }
        }
        ink.fill();
        ink.endMarkedContent();
    }

    /** Writes the footer of a finished page. */
    void foot(int number, String left, String right) throws IOException {
        try (PDPageContentStream ink =
                new PDPageContentStream(pdf, pdf.getPage(number), PDPageContentStream.AppendMode.APPEND, true, true)) {
            ink.beginMarkedContent(COSName.ARTIFACT);
            write(ink, left, LEFT, FOOT, PdfTextStyle.SMALL);
            write(ink, right, LEFT + WIDTH - fonts.width(right, PdfTextStyle.SMALL.size()), FOOT, PdfTextStyle.SMALL);
            ink.endMarkedContent();
        }
    }

    void close() throws IOException {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
