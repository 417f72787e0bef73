package com.jitrace.app.label;

import com.jitrace.app.pdf.PdfCaptions;
import java.awt.Shape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDDocument;

/** Measures and breaks texts in the fonts of the PDFs, so that a label has the same lines in each format. Not thread-safe. */
public final class LabelTypesetter implements AutoCloseable {
    private final PDDocument document = new PDDocument();
    private final PdfCaptions captions;

    public LabelTypesetter() {
        try {
            captions = new PdfCaptions(document);
        } catch (IOException e) {
            throw new UncheckedIOException("the fonts cannot be read", e);
        }
    }

    /** Breaks any text into printable lines; an ellipsis stands for what does not fit. */
    public List<String> wrap(String words, double size, double width, int linesMax) {
        return words.isBlank() ? List.of() : captions.wrap(words, size, width, linesMax);
    }

    public boolean canPrint(String words) {
        return captions.canPrint(words);
    }

    public double width(String line, double size) {
        return captions.width(line, size);
    }

    /** The text, in smaller letters if it is too wide. */
    public LabelElement.Text fit(LabelElement.Text text, double widthMax) {
        return new LabelElement.Text(
                text.x(), text.baseline(), Math.min(text.size(), widthMax / width(text.line(), 1)), text.line());
    }

    Shape outline(LabelElement.Text text) throws IOException {
        return captions.outline(text.line(), text.size());
    }

    @Override
    public void close() {
        try (document) {
            captions.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
