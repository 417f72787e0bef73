package com.jitrace.app.goods.label;

import com.jitrace.app.label.LabelPageGrid;

/** What labels are printed on; a sheet is named after its paper and its number of labels. */
public enum LabelPaper {
    ROLL,
    A4_24,
    A4_21,
    A4_65,
    A4_8,
    A4_10,
    LETTER_10;

    /** A sheet ignores the size of the roll. */
    LabelPageGrid grid(int rollWidth, int rollHeight) {
        return switch (this) {
            case ROLL -> LabelPageGrid.roll(rollWidth, rollHeight);
            case A4_24 -> LabelPageGrid.a4(3, 8, 70, 37.125, 70);
            case A4_21 -> LabelPageGrid.a4(3, 7, 63.5, 38.1, 66.04);
            case A4_65 -> LabelPageGrid.a4(5, 13, 38.1, 21.2, 40.6);
            case A4_8 -> LabelPageGrid.a4(2, 4, 99.1, 67.7, 101.6);
            case A4_10 -> LabelPageGrid.a4(2, 5, 90, 52, 90);
            case LETTER_10 -> new LabelPageGrid(215.9, 279.4, 2, 5, 101.6, 50.8, 106.36);
        };
    }

    /** Labels that reach the edge of the sheet need more, because office printers cannot print there. */
    double marginMillimetres() {
        return switch (this) {
            case A4_24 -> 4.3;
            case ROLL, A4_65 -> 1.5;
            case A4_21 -> 2;
            case A4_8, A4_10, LETTER_10 -> 3;
        };
    }
}
