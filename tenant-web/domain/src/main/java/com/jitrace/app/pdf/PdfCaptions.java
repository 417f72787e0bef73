package com.jitrace.app.pdf;

import java.awt.Shape;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;

/** Writes users' words in a narrow space of a document that is no {@link PdfDocument}. Close it after the document is saved. Not thread-safe. */
public final class PdfCaptions implements Closeable {
    private final PdfFonts fonts;
    private final LineBreaker lines;

    public PdfCaptions(PDDocument document) throws IOException {
        fonts = new PdfFonts(document);
        lines = new LineBreaker(fonts, Locale.ROOT);
    }

    /** Writes at the position of an open text and goes to the next line; an ellipsis stands for what does not fit. */
    public void write(PDPageContentStream ink, String words, float size, float width, int linesMax) throws IOException {
        for (String line : wrap(words, size, width, linesMax)) {
            show(ink, line, size);
            ink.newLine();
        }
    }

    /** Breaks any text into printable lines; an ellipsis stands for what does not fit. */
    public List<String> wrap(String words, double size, double width, int linesMax) {
        return lines.of(words, (float) width, (float) size, linesMax);
    }

    /** Whether the fonts have each character of a text. */
    public boolean canPrint(String words) {
        return !PrintableText.of(words.replace(PrintableText.BOX, ""), fonts).contains(PrintableText.BOX);
    }

    /** The width of a printable line, in the unit of its size. */
    public double width(String line, double size) {
        return fonts.width(line, (float) size);
    }

    /** The shape of a printable line, with the baseline at 0 and y growing downwards. */
    public Shape outline(String line, double size) throws IOException {
        return fonts.outline(line, size);
    }

    /** Writes a printable line at the position of an open text. */
    public void show(PDPageContentStream ink, String line, float size) throws IOException {
        for (PdfFonts.Run run : fonts.runs(line)) {
            ink.setFont(run.font(), size);
            ink.showText(run.words());
        }
    }

    @Override
    public void close() throws IOException {
        fonts.close();
    }
}
