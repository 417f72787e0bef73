package com.jitrace.app.label;

import com.jitrace.app.pdf.PdfCaptions;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.image.JPEGFactory;
import org.apache.pdfbox.pdmodel.interactive.viewerpreferences.PDViewerPreferences;
import org.apache.pdfbox.util.Matrix;

/** Writes labels as one PDF. It is put together in memory, because a temporary file would expose secret codes; the caller limits their number. */
public final class PdfLabelWriter {
    private static final float POINTS_PER_MM = 72 / 25.4f;

    private final PDDocument document;
    private final PdfCaptions captions;
    private final LabelPageGrid grid;
    private final PdfPageContents contents;

    private PdfLabelWriter(PDDocument document, PdfCaptions captions, LabelPageGrid grid, PdfPageContents contents) {
        this.document = document;
        this.captions = captions;
        this.grid = grid;
        this.contents = contents;
    }

    /** @param common printed on each label, and stored once */
    public static void write(
            LabelPageGrid grid, List<LabelElement> common, Iterator<List<LabelElement>> labels, OutputStream out)
            throws IOException {
        try (PDDocument document = new PDDocument();
                PdfCaptions captions = new PdfCaptions(document);
                PdfPageContents contents = new PdfPageContents(document)) {
            forbidScaling(document);
            PdfLabelWriter pdf = new PdfLabelWriter(document, captions, grid, contents);
            PDFormXObject background = pdf.background(common);
            while (labels.hasNext()) {
                pdf.addPage(background, labels);
            }
            document.save(out, CompressParameters.NO_COMPRESSION);
        }
    }

    /** Viewers otherwise shrink a page to the printable area, which moves the codes onto the cuts. */
    public static void forbidScaling(PDDocument document) {
        PDViewerPreferences preferences = new PDViewerPreferences(new COSDictionary());
        preferences.setPrintScaling(PDViewerPreferences.PRINT_SCALING.None);
        document.getDocumentCatalog().setViewerPreferences(preferences);
        document.getDocument().setVersion(1.6f);
    }

    private PDFormXObject background(List<LabelElement> common) throws IOException {
        draw(common);
        return contents.endForm(new PDRectangle((float) grid.width(), (float) grid.height()));
    }

    private void addPage(PDFormXObject background, Iterator<List<LabelElement>> labels) throws IOException {
        PDPageContentStream ink = contents.ink();
        for (int position = 0; position < grid.labelsPerPage() && labels.hasNext(); position++) {
            ink.saveGraphicsState();
            ink.transform(new Matrix(
                    POINTS_PER_MM,
                    0,
                    0,
                    -POINTS_PER_MM,
                    points(grid.left(position)),
                    points(grid.pageHeight() - grid.top(position))));
            ink.drawForm(background);
            draw(labels.next());
            ink.restoreGraphicsState();
        }
        contents.endPage(new PDRectangle(points(grid.pageWidth()), points(grid.pageHeight())));
    }

    private void draw(List<LabelElement> figures) throws IOException {
        PDPageContentStream ink = contents.ink();
        for (LabelElement figure : figures) {
            switch (figure) {
                case LabelElement.Text text -> {
                    ink.beginText();
                    ink.setTextMatrix(placed(text.x(), text.baseline(), 1, -1));
                    captions.show(ink, text.line(), (float) text.size());
                    ink.endText();
                }
                case LabelElement.Box box -> {
                    ink.addRect((float) box.x(), (float) box.y(), (float) box.width(), (float) box.height());
                    ink.fill();
                }
                case LabelElement.Image image ->
                    ink.drawImage(
                            JPEGFactory.createFromByteArray(
                                    document, image.logo().jpeg()),
                            placed(image.x(), image.y() + image.height(), image.width(), -image.height()));
                case LabelElement.Symbol symbol -> {
                    ink.saveGraphicsState();
                    ink.transform(placed(symbol.x(), symbol.y(), symbol.module(), symbol.module()));
                    contents.addBars(symbol.barcode().bars());
                    ink.fill();
                    ink.restoreGraphicsState();
                }
            }
        }
    }

    private static Matrix placed(double x, double y, double scaleX, double scaleY) {
        return new Matrix((float) scaleX, 0, 0, (float) scaleY, (float) x, (float) y);
    }

    private static float points(double millimetres) {
        return (float) millimetres * POINTS_PER_MM;
    }
}
