package com.jitrace.app.goods.label;

/**
 * What differs from one label of a run to the next.
 *
 * @param number counted from 1
 */
public record LabelItemData(String ref, int number, String code, String hiddenCode) {
    /** It has no digits in its code, so no real label needs a larger symbol; its U is in no real code. */
    static final LabelItemData SAMPLE = new LabelItemData("DUMMY", 1, "DUMMYXXXXXXXXXXXXXXX", "XXXXXXXXXXXXX");
}
