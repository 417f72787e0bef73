package com.jitrace.app.text;

import java.util.Arrays;
import java.util.List;

/** A text by its key, with its arguments, for a reader whose language is not known yet. */
public record LocalisableMessage(String key, List<String> arguments) {
    private static final int ARGUMENT_CHARACTERS_MAX = 200;
    private static final int TEXT_CHARACTERS_MAX = 2_000;
    /** Its arguments are the whole text in English and in Chinese. */
    private static final String OF_A_PACK = "packs.said";

    public LocalisableMessage {
        int longest = key.equals(OF_A_PACK) ? TEXT_CHARACTERS_MAX : ARGUMENT_CHARACTERS_MAX;
        arguments = arguments.stream()
                .map(one -> one.length() > longest ? one.substring(0, longest) + "…" : one)
                .toList();
    }

    public static LocalisableMessage of(String key, Object... arguments) {
        return new LocalisableMessage(
                key, Arrays.stream(arguments).map(String::valueOf).toList());
    }

    public static LocalisableMessage ofPack(BilingualText words) {
        return of(OF_A_PACK, words.english(), words.chinese());
    }

    public String in(Texts texts) {
        return key.equals(OF_A_PACK)
                ? new BilingualText(arguments.get(0), arguments.get(1)).in(texts.language())
                : texts.say(key, arguments.toArray());
    }
}
