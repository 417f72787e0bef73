package com.jitrace.app.goods.code;

import com.jitrace.app.testing.TestCodes;

/** Reads what is printed under an item's seal. */
public final class HiddenCodes {
    private HiddenCodes() {}

    public static String of(IssuedItem item) {
        return TestCodes.of(item.ref().value()).hidden(item.code()).reveal();
    }
}
