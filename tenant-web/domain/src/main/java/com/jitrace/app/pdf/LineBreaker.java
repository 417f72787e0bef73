package com.jitrace.app.pdf;

import com.ibm.icu.text.Bidi;
import com.ibm.icu.text.BreakIterator;
import com.ibm.icu.util.ULocale;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Breaks text into lines of a given width: between words by the rules of the language, and inside words only when they are longer than a line. */
final class LineBreaker {
    /** Most line breaks of the author that are kept. Further ones become a slash, so that a user cannot fill pages with empty lines. */
    static final int BREAKS_MAX = 40;

    private static final String STROKE = " / ";

    private final PdfFonts fonts;
    private final Locale locale;

    LineBreaker(PdfFonts fonts, Locale locale) {
        this.fonts = fonts;
        this.locale = locale;
    }

    /** At least one line, in reading order; the characters of each line are in drawing order, from left to right. */
    List<String> of(String text, float width, float size) {
        return of(text, width, size, Integer.MAX_VALUE);
    }

    /** The same with an ellipsis for what does not fit. */
    List<String> of(String text, float width, float size, int linesMax) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : paragraphs(text)) {
            lines.addAll(wrap(PrintableText.of(paragraph, fonts), width, size));
        }
        if (lines.size() > linesMax) {
            lines.set(linesMax - 1, withEllipsis(lines.get(linesMax - 1), width, size));
        }
        return lines.stream().limit(linesMax).map(this::leftToRight).toList();
    }

    private String withEllipsis(String line, float width, float size) {
        String kept = line;
        while (!kept.isEmpty() && wide(kept + "…", size) > width) {
            kept = kept.substring(0, kept.offsetByCodePoints(kept.length(), -1));
        }
        return kept + "…";
    }

    private static List<String> paragraphs(String text) {
        List<String> paragraphs =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (paragraphs.isEmpty()) {
            return List.of("");
        } else if (paragraphs.size() <= BREAKS_MAX) {
            return paragraphs;
        }
        List<String> fewer = new ArrayList<>(paragraphs.subList(0, BREAKS_MAX - 1));
        fewer.add(String.join(STROKE, paragraphs.subList(BREAKS_MAX - 1, paragraphs.size())));
        return fewer;
    }

    private List<String> wrap(String paragraph, float width, float size) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        BreakIterator breaks = BreakIterator.getLineInstance(locale);
        breaks.setText(paragraph);
        int from = breaks.first();
        for (int to = breaks.next(); to != BreakIterator.DONE; from = to, to = breaks.next()) {
            String piece = paragraph.substring(from, to);
            if (line.length() > 0 && wide(line + piece.stripTrailing(), size) > width) {
                lines.add(line.toString().stripTrailing());
                line.setLength(0);
            }
            line.append(piece);
            while (wide(line.toString().stripTrailing(), size) > width) {
                int fitting = fitting(line, width, size);
                lines.add(line.substring(0, fitting));
                line.delete(0, fitting);
            }
        }
        lines.add(line.toString().stripTrailing());
        return lines;
    }

    private float wide(String text, float size) {
        return fonts.width(text, size);
    }

    /** How many chars of a word that is longer than a line fit on this one; at least one character. */
    private int fitting(CharSequence word, float width, float size) {
        String all = word.toString();
        int end = all.offsetByCodePoints(0, 1);
        float used = wide(all.substring(0, end), size);
        while (end < all.length()) {
            int next = all.offsetByCodePoints(end, 1);
            used += wide(all.substring(end, next), size);
            if (used > width) {
                return end;
            }
            end = next;
        }
        return end;
    }

    private String leftToRight(String line) {
        return Bidi.requiresBidi(line.toCharArray(), 0, line.length())
                ? new Bidi(line, ULocale.forLocale(locale).isRightToLeft() ? Bidi.RTL : Bidi.LEVEL_DEFAULT_LTR)
                        .writeReordered(Bidi.DO_MIRRORING)
                : line;
    }
}
