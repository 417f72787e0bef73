package com.jitrace.app.pdf;

import java.awt.Color;
import java.io.IOException;
import java.util.Optional;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.graphics.image.JPEGFactory;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;

/** Draws the head of a page that is meant to be shown: a double frame, centred lines and a large picture. */
final class PdfFramedHeader {
    private static final Color GOLD = new Color(0x8A6A1F);
    private static final PdfTextStyle ISSUER = new PdfTextStyle(13, 20, false, GOLD);
    private static final PdfTextStyle TITLE = new PdfTextStyle(27, 40, false, PdfTextStyle.INK);
    private static final PdfTextStyle SUBJECT = new PdfTextStyle(17, 25, true, PdfTextStyle.INK);
    private static final float PICTURE_HEIGHT = 200;
    private static final float GAP = 14;

    private final PDDocument pdf;
    private final PdfPageFlow pages;
    private final PdfFonts fonts;
    private final LineBreaker lines;

    PdfFramedHeader(PDDocument pdf, PdfPageFlow pages, PdfFonts fonts, LineBreaker lines) {
        this.pdf = pdf;
        this.pages = pages;
        this.fonts = fonts;
        this.lines = lines;
    }

    void draw(String issuer, String title, String subject, Optional<PdfPhoto> photo) throws IOException {
        pages.frame(20, 2, GOLD);
        pages.frame(25, 0.5f, GOLD);
        pages.down(photo.isPresent() ? GAP / 2 : PICTURE_HEIGHT / 3);
        centred(issuer, ISSUER, "P");
        centred(title, TITLE, "H1");
        pages.down(GAP);
        if (photo.isPresent()) {
            picture(photo.get());
        }
        centred(subject, SUBJECT, "H2");
        pages.down(photo.isPresent() ? GAP : PICTURE_HEIGHT / 3);
    }

    private void picture(PdfPhoto photo) throws IOException {
        PDImageXObject image = JPEGFactory.createFromByteArray(pdf, photo.jpeg());
        float scale = Math.min(PdfPageFlow.WIDTH / image.getWidth(), PICTURE_HEIGHT / image.getHeight());
        float width = image.getWidth() * scale;
        PDStructureElement figure = pages.tags().part("Figure");
        figure.setAlternateDescription(photo.words());
        pages.picture(
                image, PdfPageFlow.LEFT + (PdfPageFlow.WIDTH - width) / 2, width, image.getHeight() * scale, figure);
        pages.down(image.getHeight() * scale + GAP);
    }

    private void centred(String words, PdfTextStyle style, String tag) throws IOException {
        PDStructureElement part = pages.tags().part(tag);
        for (String line : lines.of(words, PdfPageFlow.WIDTH, style.size())) {
            pages.line(line, PdfPageFlow.LEFT + (PdfPageFlow.WIDTH - fonts.width(line, style.size())) / 2, style, part);
            pages.down(style.leading());
        }
    }
}
