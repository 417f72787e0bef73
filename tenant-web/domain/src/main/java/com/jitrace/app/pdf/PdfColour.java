package com.jitrace.app.pdf;

import java.awt.Color;

/** The colours of a verdict on white paper; the names are those of the page. */
public enum PdfColour {
    RED(0xB3261E, 0xFDECEA),
    AMBER(0x7A4B00, 0xFFF4DC),
    GREEN(0x14622F, 0xE5F5EA),
    BLUE(0x0B57B7, 0xE7F0FD),
    GREY(0x454C55, 0xECEFF3);

    private final Color strong;
    private final Color pale;

    PdfColour(int strong, int pale) {
        this.strong = new Color(strong);
        this.pale = new Color(pale);
    }

    Color strong() {
        return strong;
    }

    Color pale() {
        return pale;
    }
}
