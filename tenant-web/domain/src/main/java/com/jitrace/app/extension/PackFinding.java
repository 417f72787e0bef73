package com.jitrace.app.extension;

import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Finding;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a pack says, in words.
 *
 * @param code for programs
 * @param further the text for consumers, by the tag of their language
 */
public record PackFinding(
        String pack, Finding.Severity severity, String code, BilingualText text, Map<String, String> further) {
    public PackFinding(String pack, Finding.Severity severity, String code, BilingualText text) {
        this(pack, severity, code, text, Map.of());
    }

    /** With a text for each language of the consumers' pages. */
    PackFinding forConsumers(Function<Texts, String> words) {
        return new PackFinding(
                pack,
                severity,
                code,
                text,
                Languages.all().stream()
                        .collect(Collectors.toMap(Language::tag, language -> words.apply(Texts.in(language)))));
    }

    public String in(Texts reader) {
        return further.getOrDefault(reader.language().tag(), text.in(reader.language()));
    }

    /** The platform's own word that the pack has failed. */
    static PackFinding ofFailure(PackDescription pack, Finding.Severity severity, String key) {
        return new PackFinding(pack.id(), severity, key, BilingualText.of(key, pack.name()));
    }

    /** For the verdict on an item whose pack is not installed. */
    public static PackFinding ofMissingReasons(String pack, BilingualText name) {
        return new PackFinding(
                        pack,
                        Finding.Severity.STOP,
                        PackCaller.REASONS_MISSING,
                        BilingualText.of(PackCaller.REASONS_MISSING, name))
                .forConsumers(reader -> reader.say(PackCaller.REASONS_MISSING, name.in(reader.language())));
    }

    public boolean stops() {
        return severity == Finding.Severity.STOP;
    }

    public boolean isNote() {
        return severity == Finding.Severity.NOTE;
    }
}
