package com.jitrace.app.goods.catalogue;

import java.util.Locale;
import java.util.Optional;

/** The colour of the band on a brand's pages, like #3a2a57. It says nothing about an answer. */
public record BrandColour(String hex) {
    public static final BrandColour PLAIN = new BrandColour("#26303b");

    private static final String FORM = "#[0-9a-f]{6}";

    /** At this relative luminance (WCAG 2.2) black and white have the same contrast, 4.58. */
    private static final double EVEN_LUMINANCE = 0.179;

    public BrandColour {
        if (!hex.matches(FORM)) {
            throw new IllegalArgumentException("not a colour: " + hex);
        }
    }

    public static Optional<BrandColour> read(String typed) {
        return Optional.of(typed.strip().toLowerCase(Locale.ROOT))
                .filter(text -> text.matches(FORM))
                .map(BrandColour::new);
    }

    /** The colour of words on it. */
    public String ink() {
        return 0.2126 * linear(1) + 0.7152 * linear(3) + 0.0722 * linear(5) > EVEN_LUMINANCE ? "#000" : "#fff";
    }

    private double linear(int at) {
        double share = Integer.parseInt(hex, at, at + 2, 16) / 255.0;
        return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
    }
}
