package com.jitrace.app.web.console.list;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Typed words, which a text must all contain; capitals and accents do not matter. */
public record SearchWords(List<String> words) {
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

    public static SearchWords of(String typed) {
        return new SearchWords(List.of(fold(typed).split("\\s+")));
    }

    public boolean areIn(String text) {
        return words.stream().allMatch(fold(text)::contains);
    }

    private static String fold(String text) {
        return ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
