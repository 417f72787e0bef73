package com.jitrace.app.label;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;

/**
 * Collects what is drawn, and makes a form or the next page of it. All pages share one dictionary of resources and one fast compressor, because
 * PDFBox's own of each cost more than a label's drawing.
 */
final class PdfPageContents implements Closeable {
    private final PDDocument document;
    private final ByteArrayOutputStream drawn = new ByteArrayOutputStream();
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private PDResources resources = new PDResources();
    private PDPageContentStream ink;

    PdfPageContents(PDDocument document) {
        this.document = document;
        this.ink = inkFor(document, resources, drawn);
    }

    /** Only PDFBox's writer for an appearance takes a stream of ours, and has its fonts embedded as subsets. */
    private static PDPageContentStream inkFor(PDDocument document, PDResources resources, OutputStream out) {
        PDAppearanceStream owner = new PDAppearanceStream(document);
        owner.setResources(resources);
        return new PDPageContentStream(document, owner, out);
    }

    /** It is valid until a form ends. */
    PDPageContentStream ink() {
        return ink;
    }

    /** Adds rectangles to the path. PDFBox would format each of a symbol's thousand whole numbers as a fraction, and write it alone. */
    void addBars(List<Barcode.Bar> bars) {
        StringBuilder path = new StringBuilder();
        for (Barcode.Bar bar : bars) {
            path.append(bar.x()).append(' ').append(bar.y()).append(' ');
            path.append(bar.width()).append(' ').append(bar.height()).append(" re\n");
        }
        drawn.writeBytes(path.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** The form keeps the resources that were used so far, because a form must not be among its own. */
    PDFormXObject endForm(PDRectangle size) throws IOException {
        PDFormXObject form = new PDFormXObject(takeDrawn());
        form.setBBox(size);
        form.setResources(resources);
        resources = new PDResources();
        ink = inkFor(document, resources, drawn);
        return form;
    }

    void endPage(PDRectangle size) throws IOException {
        PDPage page = new PDPage(size);
        page.setResources(resources);
        page.setContents(takeDrawn());
        document.addPage(page);
    }

    private PDStream takeDrawn() throws IOException {
        PDStream stream = new PDStream(document);
        stream.getCOSObject().setItem(COSName.FILTER, COSName.FLATE_DECODE);
        try (OutputStream out = new DeflaterOutputStream(stream.getCOSObject().createRawOutputStream(), deflater)) {
            drawn.writeTo(out);
        }
        deflater.reset();
        drawn.reset();
        return stream;
    }

    @Override
    public void close() {
        deflater.end();
    }
}
