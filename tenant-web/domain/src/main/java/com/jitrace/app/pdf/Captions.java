package com.jitrace.app.pdf;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;

/** Writes users' words in a narrow space of a document that is no {@link Paper}. Close it after the document is saved. Not thread-safe. */
public final class Captions implements Closeable {
    private final Fonts fonts;
    private final Lines lines;

    public Captions(PDDocument document) throws IOException {
        fonts = new Fonts(document);
        lines = new Lines(fonts, Locale.ROOT);
    }

    /** Writes at the position of an open text and goes to the next line; an ellipsis stands for what does not fit. */
    public void write(PDPageContentStream ink, String words, float size, float width, int linesMax) throws IOException {
        List<String> all = lines.of(words, width, size);
        for (int i = 0; i < Math.min(all.size(), linesMax); i++) {
            for (Fonts.Run run : fonts.runs(all.get(i) + (i == linesMax - 1 && all.size() > linesMax ? "…" : ""))) {
                ink.setFont(run.font(), size);
                ink.showText(run.words());
            }
            ink.newLine();
        }
    }

    @Override
    public void close() throws IOException {
        fonts.close();
    }
}
