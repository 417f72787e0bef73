package com.jitrace.app.goods.label;

/** How much a layout gives up to fit on its label. Each constant gives up more than the one before. */
enum LabelCompactness {
    USUAL(14.8),
    /** Thin margins, and a symbol that may be below GS1's size for retail. */
    SMALL(14.8),
    /** The code takes two lines, in place of the item's number. */
    NARROW(10),
    /** Only the symbol, the code and the hidden code. */
    BARE(7);

    /** The width of a usual line of the code; one with many wide letters is set smaller. */
    final double codeEms;

    LabelCompactness(double codeEms) {
        this.codeEms = codeEms;
    }

    boolean splitsCode() {
        return this == NARROW || this == BARE;
    }

    /** GS1's symbols need their readable text. */
    boolean suits(Symbology symbol) {
        return this != BARE || symbol == Symbology.QR_SHORT || symbol == Symbology.QR_HIDDEN;
    }

    /** The size for healthcare is GS1's smallest already. */
    boolean allows(Symbology symbol, double moduleMillimetres) {
        return moduleMillimetres <= Symbology.MODULE_MM_MAX
                && (this == USUAL || symbol == Symbology.DATA_MATRIX_HEALTHCARE
                        ? symbol.meetsGs1Size(moduleMillimetres)
                        : moduleMillimetres >= Symbology.MODULE_MM_MIN);
    }
}
