package com.jitrace.app.pdf;

import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.GlyphData;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/**
 * The fonts of one document, embedded as subsets: Liberation Sans (Latin, Greek, Cyrillic, Hebrew) and, for other characters, Droid Sans Fallback
 * (Chinese, kana). Those for Hangul and Arabic are read only when a text needs them. Not thread-safe.
 */
final class PdfFonts implements AutoCloseable {
    private static final String LATIN = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
    private static final String CHINESE = "/com/jitrace/app/pdf/DroidSansFallbackFull.ttf";
    private static final List<byte[]> FILES = List.of(read(LATIN), read(CHINESE));

    private static final Map<Character.UnicodeScript, String> FURTHER_FILES = Map.of(
            Character.UnicodeScript.HANGUL,
            "NanumGothic.ttf",
            Character.UnicodeScript.ARABIC,
            "NotoSansArabic-Regular.ttf");

    private record Face(TrueTypeFont file, CmapLookup signs, PDType0Font font) {
        float ems(int sign) {
            try {
                return (float) file.getAdvanceWidth(signs.getGlyphId(sign)) / file.getUnitsPerEm();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A character's font and width. They are looked up once, because a run of labels repeats the same few characters. */
    private record Glyph(Face face, float ems) {}

    /** Neighbouring characters in the same font. */
    record Run(PDType0Font font, String words) {}

    private final List<Face> faces = new ArrayList<>();
    private final Map<Integer, Glyph> glyphs = new HashMap<>();

    private final Map<Character.UnicodeScript, String> unread = new HashMap<>(FURTHER_FILES);
    private final PDDocument document;

    PdfFonts(PDDocument document) throws IOException {
        this.document = document;
        for (byte[] bytes : FILES) {
            add(bytes);
        }
    }

    private void add(byte[] bytes) throws IOException {
        TrueTypeFont file = new TTFParser().parse(new RandomAccessReadBuffer(bytes));
        // without ligatures, so that text copied from the PDF has the original characters
        file.setEnableGsub(false);
        faces.add(new Face(file, file.getUnicodeCmapLookup(), PDType0Font.load(document, file, true)));
    }

    private void addFontFor(int sign) {
        // the Arabic comma and question mark belong to no script
        String name = unread.remove(
                Character.UnicodeBlock.ARABIC.equals(Character.UnicodeBlock.of(sign))
                        ? Character.UnicodeScript.ARABIC
                        : Character.UnicodeScript.of(sign));
        if (name != null) {
            try {
                add(read(name));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static byte[] read(String name) {
        try (InputStream in = PdfFonts.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("no font " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Face> face(int sign) {
        return glyph(sign).map(Glyph::face);
    }

    private Optional<Glyph> glyph(int sign) {
        return Optional.ofNullable(glyphs.computeIfAbsent(sign, first -> {
            addFontFor(sign);
            return faces.stream()
                    .filter(face -> face.signs().getGlyphId(sign) != 0)
                    .findFirst()
                    .map(face -> new Glyph(face, face.ems(sign)))
                    .orElse(null);
        }));
    }

    /** Whether one font has all of these characters. */
    boolean draws(int... signs) {
        IntStream.of(signs).forEach(this::addFontFor);
        return faces.stream().anyMatch(face -> {
            for (int sign : signs) {
                if (face.signs().getGlyphId(sign) == 0) {
                    return false;
                }
            }
            return true;
        });
    }

    /** The width in points; the text must come from {@link PrintableText}. */
    float width(String text, float size) {
        return (float) text.codePoints()
                        .mapToDouble(sign -> glyph(sign).map(Glyph::ems).orElse(1f))
                        .sum()
                * size;
    }

    /** The letters' shapes, with the baseline at 0 and y growing downwards; the text must come from {@link PrintableText}. */
    Path2D outline(String text, double size) throws IOException {
        Path2D outline = new Path2D.Double();
        double x = 0;
        for (int sign : text.codePoints().toArray()) {
            Face face = face(sign).orElseThrow();
            GlyphData glyph = face.file().getGlyph().getGlyph(face.signs().getGlyphId(sign));
            double scale = size / face.file().getUnitsPerEm();
            if (glyph != null) {
                outline.append(glyph.getPath().getPathIterator(new AffineTransform(scale, 0, 0, -scale, x, 0)), false);
            }
            x += face.ems(sign) * size;
        }
        return outline;
    }

    List<Run> runs(String text) {
        List<Run> runs = new ArrayList<>();
        text.codePoints().forEach(sign -> {
            PDType0Font font = face(sign)
                    .orElseThrow(() -> new IllegalArgumentException("no font has U+" + Integer.toHexString(sign)))
                    .font();
            String one = Character.toString(sign);
            int last = runs.size() - 1;
            if (last >= 0 && runs.get(last).font().equals(font)) {
                runs.set(last, new Run(font, runs.get(last).words() + one));
            } else {
                runs.add(new Run(font, one));
            }
        });
        return runs;
    }

    @Override
    public void close() throws IOException {
        for (Face face : faces) {
            face.file().close();
        }
    }
}
