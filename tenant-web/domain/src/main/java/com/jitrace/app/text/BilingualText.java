package com.jitrace.app.text;

import java.util.function.Function;

/** Words that are in none of the product's files of texts, in each of the console's languages. As an argument of a text they take that text's language. */
public record BilingualText(String english, String chinese) {
    public static BilingualText by(Function<Language, String> words) {
        return new BilingualText(words.apply(Language.ENGLISH), words.apply(Language.CHINESE));
    }

    /** One of the product's own texts. */
    public static BilingualText of(String key, Object... arguments) {
        return by(language -> Texts.in(language).say(key, arguments));
    }

    public String in(Language language) {
        return language.code().equals(Language.CHINESE.code()) ? chinese : english;
    }

    /** English, for programs and logs. */
    @Override
    public String toString() {
        return english;
    }
}
