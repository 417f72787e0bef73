package com.jitrace.app.pdf;

import java.awt.Color;

/**
 * The style of a text.
 *
 * @param size of the font, in points
 * @param leading line height, in points
 */
record PdfTextStyle(float size, float leading, boolean bold, Color colour) {
    static final Color INK = new Color(0x1B1F24);
    static final Color SOFT = new Color(0x565D66);
    static final Color RULE = new Color(0xD9DDE3);
    static final PdfTextStyle TITLE = new PdfTextStyle(19, 25, true, INK);
    static final PdfTextStyle HEADING = new PdfTextStyle(11.5f, 16, true, INK);
    static final PdfTextStyle BODY = new PdfTextStyle(9.5f, 14, false, INK);
    static final PdfTextStyle STRONG = new PdfTextStyle(9.5f, 14, true, INK);
    static final PdfTextStyle LABEL = new PdfTextStyle(9.5f, 14, false, SOFT);
    static final PdfTextStyle SMALL = new PdfTextStyle(8, 11.5f, false, SOFT);

    PdfTextStyle in(Color other) {
        return new PdfTextStyle(size, leading, bold, other);
    }
}
