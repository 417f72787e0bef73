package com.jitrace.app.text;

import java.util.Map;

/**
 * A brand's translations of some of its own texts.
 *
 * @param translations by the original, and then by the language's tag
 */
public record PhraseBook(Map<String, Map<String, String>> translations) {
    public static final PhraseBook EMPTY = new PhraseBook(Map.of());

    /** By the language's tag. */
    public Map<String, String> of(String original) {
        return translations.getOrDefault(original, Map.of());
    }

    /** What this reader reads. */
    public String say(String original, Texts reader) {
        return of(original).isEmpty()
                ? original
                : reader.pick(of(original).keySet()).map(of(original)::get).orElse(original);
    }
}
