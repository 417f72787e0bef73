package com.jitrace.spi.packfile;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A label or sentence of a pack file.
 *
 * @param byLanguage by BCP 47 tags; the text under "" serves for all other languages
 */
public record LocalizedText(Map<String, String> byLanguage) {
    public static final LocalizedText EMPTY = new LocalizedText(Map.of());

    public LocalizedText {
        Map<String, String> written = new TreeMap<>(byLanguage);
        written.values().removeIf(String::isEmpty);
        byLanguage = Collections.unmodifiableMap(written);
    }

    /** The same in each language. */
    public static LocalizedText of(String text) {
        return new LocalizedText(Map.of("", text));
    }

    /** In this language, else the one for all, else in English, else any; "" if there is none. */
    public String in(Locale language) {
        return Stream.of(language.toLanguageTag(), language.getLanguage(), "", "en")
                .map(byLanguage::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> byLanguage.values().stream().findFirst().orElse(""));
    }

    public boolean isEmpty() {
        return byLanguage.isEmpty();
    }
}
