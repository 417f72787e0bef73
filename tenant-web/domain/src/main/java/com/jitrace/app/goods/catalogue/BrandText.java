package com.jitrace.app.goods.catalogue;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * A brand's own text on the pages of its items, in one language; every part may be empty.
 *
 * @param greeting a sentence beside the product, up to 300 characters
 * @param care how to reach the brand's customer service, in words, up to 300 characters
 * @param link https address of the customer service, up to 300 characters
 */
public record BrandText(String greeting, String care, String link) {
    public static final int CHARACTERS_MAX = 300;
    public static final BrandText NONE = new BrandText("", "", "");

    public BrandText {
        greeting = greeting.strip();
        care = care.strip();
        link = link.strip();
    }

    public boolean isEmpty() {
        return greeting.isEmpty() && care.isEmpty() && link.isEmpty();
    }

    /** Keys of the texts that say what to correct. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (greeting.length() > CHARACTERS_MAX || care.length() > CHARACTERS_MAX || link.length() > CHARACTERS_MAX) {
            faults.add("brand-page.long");
        }
        if (!link.isEmpty() && !isHttps(link)) {
            faults.add("brand-page.link");
        }
        return faults;
    }

    public static boolean isHttps(String link) {
        try {
            URI uri = URI.create(link);
            return "https".equals(uri.getScheme()) && uri.getHost() != null && uri.getUserInfo() == null;
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }
}
