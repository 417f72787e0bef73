package com.jitrace.app.supply.recall;

import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The public text of a recall; its hash is on the chain (docs/spec/documents.md).
 *
 * @param reason what is wrong, up to 300 characters
 * @param remedy what to do, up to 300 characters
 * @param translations the same for readers of a language, by its tag
 */
public record RecallNotice(String reason, String remedy, Map<String, RecallNotice> translations) {
    static final int CHARACTERS_MAX = 300;

    public RecallNotice {
        translations = Collections.unmodifiableMap(new TreeMap<>(translations));
        if (reason.isBlank()
                || reason.length() > CHARACTERS_MAX
                || remedy.isBlank()
                || remedy.length() > CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a recall says its reason and remedy in 1 to " + CHARACTERS_MAX + " characters each");
        }
    }

    /** The same words for all readers. */
    public RecallNotice(String reason, String remedy) {
        this(reason, remedy, Map.of());
    }

    /** What this reader reads. */
    public RecallNotice in(Texts reader) {
        return reader.pick(translations.keySet(), reason + remedy)
                .map(translations::get)
                .orElse(this);
    }

    /** With the further languages in which the brand has stored both sentences. */
    public RecallNotice completedFrom(BrandTranslations book) {
        Map<String, RecallNotice> all = new TreeMap<>(translations);
        book.of(reason)
                .forEach((language, why) -> Optional.ofNullable(book.of(remedy).get(language))
                        .filter(what -> Math.max(why.length(), what.length()) <= CHARACTERS_MAX)
                        .ifPresent(what -> all.putIfAbsent(language, new RecallNotice(why, what))));
        return new RecallNotice(reason, remedy, all);
    }

    /** For the person who approves, who answers for every language. */
    String inEveryLanguage(Function<RecallNotice, String> part) {
        return Stream.concat(Stream.of(this), translations.values().stream())
                .map(part)
                .map(words -> words.replaceFirst("[.。\\s]+$", ""))
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    CanonicalJson json() {
        CanonicalJson json = CanonicalJson.EMPTY.with("reason", reason).with("remedy", remedy);
        return translations.isEmpty()
                ? json
                : json.with(
                        "translations",
                        new Json.Array(translations.entrySet().stream()
                                .<Json>map(one -> one.getValue().json().with("language", one.getKey()))
                                .toList()));
    }

    /** Reads a stored text. */
    public static RecallNotice of(CanonicalJson json) {
        List<CanonicalJson> others =
                json.get("translations").isPresent() ? json.objects("translations", one -> one) : List.of();
        return new RecallNotice(
                json.text("reason"),
                json.text("remedy"),
                others.stream().collect(Collectors.toMap(one -> one.text("language"), RecallNotice::of)));
    }
}
