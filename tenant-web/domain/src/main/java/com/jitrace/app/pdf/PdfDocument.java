package com.jitrace.app.pdf;

import com.ibm.icu.util.ULocale;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.graphics.image.JPEGFactory;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.jspecify.annotations.Nullable;

/**
 * An A4 document that is written from top to bottom and then finished. The same calls with the same texts give the same bytes. Texts can be
 * untrusted, but the caller must limit their length ({@link #PAGES_MAX}). Not thread-safe.
 */
public final class PdfDocument implements AutoCloseable {
    public static final int PAGES_MAX = 8;

    /** Drawing throws {@link PdfTimeoutException} after this time. */
    public static final long DRAWING_MILLIS_MAX = 10_000;

    private static final float LABEL_WIDTH = 118;
    private static final float SQUARE = 92;
    private static final float GAP = 8;
    private static final float BAR = 4;
    private static final float INDENT = 14;
    private static final int PHOTOS_IN_A_ROW = 3;
    private static final float PHOTO_HEIGHT = 108;

    private final PDDocument pdf;
    private final PdfFonts fonts;
    private final PdfPageFlow pages;
    private final LineBreaker lines;
    private final List<PdfAttachment> attachments = new ArrayList<>();
    private @Nullable PDStructureElement list;

    private PdfDocument(PDDocument pdf, PdfMetadata about, Clock clock, int pagesMax) throws IOException {
        this.pdf = pdf;
        this.fonts = new PdfFonts(pdf);
        this.pages = new PdfPageFlow(
                pdf,
                fonts,
                clock,
                clock.millis() + DRAWING_MILLIS_MAX,
                pagesMax,
                ULocale.forLocale(about.language()).isRightToLeft());
        this.lines = new LineBreaker(fonts, about.language());
        PdfMetadataWriter.write(pdf, about);
    }

    public static PdfDocument begin(PdfMetadata about, Clock clock) {
        return begin(about, clock, PAGES_MAX);
    }

    /** For a document that may be longer. */
    public static PdfDocument begin(PdfMetadata about, Clock clock, int pagesMax) {
        return drawn(() -> new PdfDocument(new PDDocument(), about, clock, pagesMax));
    }

    private interface Drawing<T> {
        T draw() throws IOException;
    }

    /** Runs drawing code. An I/O error is a bug, because everything is written to memory. */
    private static <T> T drawn(Drawing<T> drawing) {
        try {
            return drawing.draw();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PDStructureElement part(String type) {
        list = null;
        return pages.tags().part(type);
    }

    /** The list for the next item; consecutive items belong to the same list. */
    private PDStructureElement list() {
        PDStructureElement before = list;
        PDStructureElement now = before == null ? pages.tags().part("L") : before;
        list = now;
        return now;
    }

    /** Begins the page as a framed certificate. */
    public void cover(String issuer, String title, String subject, Optional<PdfPhoto> photo) {
        drawn(() -> {
            new PdfFramedHeader(pdf, pages, fonts, lines).draw(issuer, title, subject, photo);
            return this;
        });
    }

    /** Writes the heading, with an address as text and as a QR code. */
    public void head(String kicker, String title, String words, String address) {
        drawn(() -> {
            float top = pages.y();
            float width = PdfPageFlow.WIDTH - SQUARE - 2 * GAP;
            text(kicker, PdfPageFlow.LEFT, width, PdfTextStyle.SMALL, part("P"));
            text(title, PdfPageFlow.LEFT, width, PdfTextStyle.TITLE, part("H1"));
            pages.down(GAP / 2);
            text(words, PdfPageFlow.LEFT, width, PdfTextStyle.BODY, part("P"));
            float end = pages.y();
            pages.moveTo(top);
            PDStructureElement square = part("Figure");
            square.setAlternateDescription(address);
            pages.squares(PdfQrCode.of(address), PdfPageFlow.LEFT + PdfPageFlow.WIDTH - SQUARE, SQUARE, square);
            pages.moveTo(Math.min(end, top - SQUARE));
            return this;
        });
    }

    /** Writes the heading without an address. */
    public void title(String kicker, String title) {
        note(kicker);
        drawn(() -> text(title, PdfPageFlow.LEFT, PdfPageFlow.WIDTH, PdfTextStyle.TITLE, part("H1")));
        gap();
    }

    /** @param shares of the page's width for each column, in any unit */
    public void table(List<Integer> shares, List<String> header, List<List<String>> rows) {
        drawn(() -> {
            new PdfTable(pages, lines, part("Table"), shares).draw(header, rows);
            return this;
        });
    }

    /** The same with one line for each row; an ellipsis ends a first cell that is too long. */
    public void tableOfLines(List<Integer> shares, List<String> header, List<List<String>> rows) {
        drawn(() -> {
            PdfTable table = new PdfTable(pages, lines, part("Table"), shares);
            table.draw(header, rows.stream().map(table::shortened).toList());
            return this;
        });
    }

    public void keyFigures(List<PdfKeyFigures.Figure> figures) {
        drawn(() -> {
            new PdfKeyFigures(figures).draw(pages, fonts, lines, part("P"));
            return this;
        });
    }

    public void chart(PdfBarChart chart) {
        drawn(() -> {
            PDStructureElement figure = part("Figure");
            figure.setAlternateDescription(chart.description());
            chart.draw(pages, fonts, figure);
            return this;
        });
    }

    public void heading(String words) {
        drawn(() -> {
            pages.need(PdfTextStyle.HEADING.leading() + 4 * PdfTextStyle.BODY.leading() + GAP);
            pages.down(2 * GAP);
            pages.box(PdfPageFlow.LEFT, PdfPageFlow.WIDTH, 0.6f, PdfTextStyle.RULE);
            pages.down(GAP);
            text(words, PdfPageFlow.LEFT, PdfPageFlow.WIDTH, PdfTextStyle.HEADING, part("H2"));
            pages.down(GAP / 4);
            return this;
        });
    }

    public void paragraph(String words) {
        drawn(() -> text(words, PdfPageFlow.LEFT, PdfPageFlow.WIDTH, PdfTextStyle.BODY, part("P")));
    }

    /** Writes a paragraph in small type. */
    public void note(String words) {
        drawn(() -> text(words, PdfPageFlow.LEFT, PdfPageFlow.WIDTH, PdfTextStyle.SMALL, part("P")));
    }

    /** Adds a small vertical space. */
    public void gap() {
        pages.down(GAP / 2);
    }

    /** Writes a label with its value beside it. */
    public void fact(String label, String value) {
        item(label, value, LABEL_WIDTH, PdfTextStyle.LABEL, PdfTextStyle.BODY);
    }

    /** Writes a list item with its number or symbol. */
    public void point(String sign, String words) {
        item(sign, words, INDENT, PdfTextStyle.LABEL, PdfTextStyle.BODY);
    }

    /** Writes a list item with a mark that has the same meaning as its text. */
    public void point(PdfStatusIcon mark, String words) {
        drawn(() -> {
            pages.need(PdfTextStyle.BODY.leading());
            pages.mark(mark, PdfPageFlow.LEFT, PdfTextStyle.BODY);
            return this;
        });
        item("", words, INDENT, PdfTextStyle.LABEL, PdfTextStyle.BODY);
    }

    /** Writes a value for machines, such as a hash or a command, in small type. */
    public void exact(String label, String value) {
        item(label, value, LABEL_WIDTH, PdfTextStyle.SMALL, PdfTextStyle.SMALL.in(PdfTextStyle.INK));
    }

    private void item(String label, String value, float left, PdfTextStyle labelStyle, PdfTextStyle valueStyle) {
        drawn(() -> {
            PDStructureElement item = pages.tags().part("LI", list());
            PDStructureElement name = pages.tags().part("Lbl", item);
            PDStructureElement body = pages.tags().part("LBody", item);
            List<String> labels = lines.of(label, left - GAP / 2, labelStyle.size());
            List<String> values = lines.of(value, PdfPageFlow.WIDTH - left, valueStyle.size());
            for (int i = 0; i < Math.max(labels.size(), values.size()); i++) {
                pages.need(labelStyle.leading());
                if (i < labels.size()) {
                    pages.line(labels.get(i), PdfPageFlow.LEFT, labelStyle, name);
                }
                if (i < values.size()) {
                    pages.line(values.get(i), PdfPageFlow.LEFT + left, valueStyle, body);
                }
                boolean labelled = i < labels.size() || i == 0;
                pages.down(labelled ? labelStyle.leading() : valueStyle.leading());
            }
            return this;
        });
    }

    /** Writes a verdict in its colour: the name of the state, the headline and the advice. */
    public void answer(PdfColour colour, String name, String headline, String advice) {
        drawn(() -> {
            pages.down(GAP / 2);
            band(colour, name, PdfTextStyle.STRONG.in(colour.strong()));
            band(colour, headline, PdfTextStyle.STRONG);
            band(colour, advice, PdfTextStyle.BODY);
            pages.down(GAP);
            return this;
        });
    }

    /** Draws the coloured band line by line, so that it can continue on the next page. */
    private void band(PdfColour colour, String words, PdfTextStyle style) throws IOException {
        PDStructureElement part = part("P");
        for (String line : lines.of(words, PdfPageFlow.WIDTH - BAR - 2 * GAP, style.size())) {
            float height = style.leading() + 2;
            pages.need(height);
            pages.box(PdfPageFlow.LEFT, PdfPageFlow.WIDTH, height + 0.4f, colour.pale());
            pages.box(PdfPageFlow.LEFT, BAR, height + 0.4f, colour.strong());
            pages.down(1);
            pages.line(line, PdfPageFlow.LEFT + BAR + GAP, style, part);
            pages.down(height - 1);
        }
    }

    /** Writes text by a user, marked as a quotation so that it does not look like a statement of the document. */
    public void quote(String words) {
        drawn(() -> {
            PDStructureElement part = part("BlockQuote");
            pages.down(GAP / 2);
            for (String line : lines.of(words, PdfPageFlow.WIDTH - INDENT, PdfTextStyle.BODY.size())) {
                pages.need(PdfTextStyle.BODY.leading());
                pages.box(PdfPageFlow.LEFT, 2, PdfTextStyle.BODY.leading() + 0.4f, PdfTextStyle.RULE);
                pages.line(line, PdfPageFlow.LEFT + INDENT, PdfTextStyle.BODY, part);
                pages.down(PdfTextStyle.BODY.leading());
            }
            pages.down(GAP / 2);
            return this;
        });
    }

    /** Draws up to three photos beside each other, with a note above them. */
    public void photos(String note, List<PdfPhoto> photos) {
        if (photos.isEmpty() || photos.size() > PHOTOS_IN_A_ROW) {
            throw new IllegalArgumentException(photos.size() + " photos in a row");
        }
        drawn(() -> {
            float width = (PdfPageFlow.WIDTH - (PHOTOS_IN_A_ROW - 1) * GAP) / PHOTOS_IN_A_ROW;
            pages.need(PHOTO_HEIGHT + GAP + 4 * PdfTextStyle.SMALL.leading());
            text(note, PdfPageFlow.LEFT, PdfPageFlow.WIDTH, PdfTextStyle.SMALL, part("P"));
            pages.down(GAP / 2);
            float top = pages.y();
            float lowest = top;
            for (int i = 0; i < photos.size(); i++) {
                pages.moveTo(top);
                photo(photos.get(i), PdfPageFlow.LEFT + i * (width + GAP), width);
                lowest = Math.min(lowest, pages.y());
            }
            pages.moveTo(lowest - GAP / 2);
            return this;
        });
    }

    private void photo(PdfPhoto photo, float x, float width) throws IOException {
        PDImageXObject image = JPEGFactory.createFromByteArray(pdf, photo.jpeg());
        float scale = Math.min(width / image.getWidth(), PHOTO_HEIGHT / image.getHeight());
        PDStructureElement figure = part("Figure");
        figure.setAlternateDescription(photo.words());
        pages.picture(image, x, image.getWidth() * scale, image.getHeight() * scale, figure);
        pages.down(image.getHeight() * scale + GAP / 4);
        text(photo.caption(), x, width, PdfTextStyle.SMALL, part("Caption"));
    }

    private PdfDocument text(String words, float x, float width, PdfTextStyle style, PDStructureElement part)
            throws IOException {
        for (String line : lines.of(words, width, style.size())) {
            pages.need(style.leading());
            pages.line(line, x, style, part);
            pages.down(style.leading());
        }
        return this;
    }

    public void attach(PdfAttachment attachment) {
        attachments.add(attachment);
    }

    /** The text at the foot of a page. */
    public interface Foot {
        String of(int page, int pages);
    }

    /** Finishes the document and returns the file; nothing can be written afterwards. */
    public byte[] finish(String left, Foot right) {
        return drawn(() -> {
            pages.close();
            for (int i = 0; i < pdf.getNumberOfPages(); i++) {
                pages.foot(i, footLine(left), footLine(right.of(i + 1, pdf.getNumberOfPages())));
            }
            pages.tags().write(pdf);
            PdfMetadataWriter.attach(pdf, attachments);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            pdf.save(out);
            return out.toByteArray();
        });
    }

    private String footLine(String words) {
        return lines.of(words, PdfPageFlow.WIDTH, PdfTextStyle.SMALL.size()).getFirst();
    }

    @Override
    public void close() {
        drawn(() -> {
            pages.close();
            pdf.close();
            fonts.close();
            return this;
        });
    }
}
