package com.jitrace.app.geo;

import com.jitrace.app.text.Language;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** CLDR's names of regions in the shipped languages of consumers; ICU has only those of countries. Read at the first use. */
final class RegionTranslations {
    private static final Map<String, Map<String, String>> BY_LANGUAGE = new HashMap<>();

    static {
        CompressedTableReader.read(
                "region-translations.csv.gz",
                row -> BY_LANGUAGE
                        .computeIfAbsent(row[0], first -> new HashMap<>())
                        .put(row[1].intern(), row[2]));
    }

    private RegionTranslations() {}

    static Optional<String> name(String region, Language language) {
        return Optional.ofNullable(
                BY_LANGUAGE.getOrDefault(language.code(), Map.of()).get(region));
    }
}
