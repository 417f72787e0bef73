package com.jitrace.app.geo;

import com.ibm.icu.util.ULocale;
import com.jitrace.app.text.Language;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The languages in which a country's consumers expect a notice. */
public final class MarketLanguages {
    /** ICU knows only a country's most used language. */
    private static final Map<String, List<String>> FURTHER = Map.of(
            "BE",
            List.of("fr"),
            "CA",
            List.of("fr"),
            "CH",
            List.of("fr", "it"),
            "FI",
            List.of("sv"),
            "LU",
            List.of("de"));

    /** Where the language that most people speak is not that of labels and notices. */
    private static final Map<String, String> WRITTEN = Map.of("PY", "es", "SN", "fr", "ML", "fr");

    private MarketLanguages() {}

    /** @param country ISO 3166-1 */
    public static List<Language> of(String country) {
        ULocale likely = ULocale.addLikelySubtags(new ULocale("und_" + country));
        String main = likely.getLanguage().equals("zh") ? "zh-" + likely.getScript() : likely.getLanguage();
        return Stream.concat(
                        Stream.of(WRITTEN.getOrDefault(country, main)),
                        FURTHER.getOrDefault(country, List.of()).stream())
                .flatMap(tag -> Language.ofTag(tag).stream())
                .toList();
    }
}
