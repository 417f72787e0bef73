package com.jitrace.app.text;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * A brand's translations of some of its own texts.
 *
 * @param translations by the original's {@link #key}, and then by the language's tag
 */
public record BrandTranslations(Map<String, Map<String, String>> translations) {
    public static final BrandTranslations EMPTY = new BrandTranslations(Map.of());
    private static final Pattern WHITE_SPACE = Pattern.compile("(?U)\\s+");

    /** Browsers, files and copied text write the same line break in different ways, so all white space counts as one blank. */
    public static String key(String original) {
        return WHITE_SPACE.matcher(original).replaceAll(" ").strip();
    }

    /** By the language's tag. */
    public Map<String, String> of(String original) {
        return translations.getOrDefault(key(original), Map.of());
    }

    /** What this reader reads. */
    public String say(String original, Texts reader) {
        return of(original).isEmpty()
                ? original
                : reader.pick(of(original).keySet(), original)
                        .map(of(original)::get)
                        .orElse(original);
    }
}
