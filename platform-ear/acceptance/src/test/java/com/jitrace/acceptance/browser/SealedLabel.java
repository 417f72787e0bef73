package com.jitrace.acceptance.browser;

/** An item's label, with the hidden code under its seal. */
record SealedLabel(String code, String link, String hidden) {
    /** Registers the item on a phone that has no key yet; see {@link Phone#keepKey} for the way and the result. */
    String claim(Phone phone, String way) {
        String sheet = phone.open("/m/#claim/" + code)
                .enterPurchase(hidden)
                .sees("yours")
                .keepKey(way);
        phone.sees("yours");
        return sheet;
    }
}
