package com.jitrace.app.text;

import java.util.Arrays;
import java.util.List;

/** A text by its key, with its arguments, for a reader whose language is not known yet. */
public record Sentence(String key, List<String> arguments) {
    private static final int ARGUMENT_CHARACTERS_MAX = 200;

    public Sentence {
        arguments = arguments.stream()
                .map(one ->
                        one.length() > ARGUMENT_CHARACTERS_MAX ? one.substring(0, ARGUMENT_CHARACTERS_MAX) + "…" : one)
                .toList();
    }

    public static Sentence of(String key, Object... arguments) {
        return new Sentence(key, Arrays.stream(arguments).map(String::valueOf).toList());
    }

    public String in(Texts texts) {
        return texts.say(key, arguments.toArray());
    }
}
