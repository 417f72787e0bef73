package com.jitrace.app.extension.editing;

import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.packfile.LocalizedText;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes the ids and texts of a pack file from what a person types. */
final class RuleSetIdGenerator {
    private static final int MADE_ID_CHARACTERS_MAX = 26;

    private RuleSetIdGenerator() {}

    static String line(String typed) {
        return typed.replaceAll("[\\p{Cc}\\p{Cs}\\s]+", " ").strip();
    }

    /** One language is enough. Further languages of the known text stay until its English changes. */
    static LocalizedText text(BilingualText typed, LocalizedText known) {
        String english = line(typed.english());
        String chinese = line(typed.chinese());
        Map<String, String> all =
                new HashMap<>(english.equals(known.in(Locale.ENGLISH)) ? known.byLanguage() : Map.of());
        all.keySet().removeIf(tag -> tag.isEmpty() || tag.equals("en") || tag.startsWith("zh"));
        if (english.isEmpty() || chinese.isEmpty() || english.equals(chinese)) {
            all.put("", english.isEmpty() ? chinese : english);
        } else {
            all.putAll(Map.of("en", english, "zh", chinese));
        }
        return new LocalizedText(all);
    }

    /** The typed id, or else a free one from the English label. */
    static String id(String typed, BilingualText label, String otherwise, Predicate<String> isTaken) {
        if (!typed.isEmpty()) {
            return typed;
        }
        String words = line(label.english()).toLowerCase(Locale.ROOT);
        String letters = words.substring(0, Math.min(words.length(), MADE_ID_CHARACTERS_MAX))
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^[^a-z]+|-$", "");
        String stem = letters.isEmpty() ? otherwise : letters;
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? stem : stem + "-" + number)
                .filter(isTaken.negate())
                .findFirst()
                .orElseThrow();
    }
}
