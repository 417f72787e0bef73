package com.jitrace.app.goods.label;

/** The symbol on an item's label, with the smallest module that GS1 allows for its use. */
public enum Symbology {
    /** A GS1 Digital Link, which the camera of any phone opens. */
    QR(0.396),
    /** A link with only the code, for small packs. Tills find no GTIN in it. */
    QR_SHORT(0.396),
    /** An element string for retail. */
    DATA_MATRIX(0.396),
    DATA_MATRIX_HEALTHCARE(0.254),
    /** The link with the hidden code, for a second label under a cap or seal. GS1 does not cover it; its size is four dots at 300 dpi. */
    QR_HIDDEN(0.33);

    static final double MODULE_MM_MAX = 0.99;

    /** Two dots at 203 dpi, or three at 300. */
    static final double MODULE_MM_MIN = 0.25;

    final double moduleMillimetresMin;

    Symbology(double moduleMillimetresMin) {
        this.moduleMillimetresMin = moduleMillimetresMin;
    }

    boolean isQr() {
        return this == QR || this == QR_SHORT || this == QR_HIDDEN;
    }

    boolean meetsGs1Size(double moduleMillimetres) {
        return Math.round(moduleMillimetres * 1000) / 1000.0 >= moduleMillimetresMin;
    }
}
