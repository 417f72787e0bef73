package com.jitrace.app.text;

import java.text.MessageFormat;
import java.text.NumberFormat;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The product's texts in one language, from one file for each area and language in {@code texts/}. A key is in one area only. */
public final class Texts {
    static final List<String> AREAS = List.of(
            "alerts",
            "cases",
            "catalogue",
            "checking",
            "codes",
            "connections",
            "console",
            "customers",
            "delivery",
            "disputes",
            "ownkey",
            "flows",
            "goods",
            "inputs",
            "insight",
            "labels",
            "line",
            "market",
            "owner",
            "ownercare",
            "packs",
            "paper",
            "parts",
            "passports",
            "people",
            "quality",
            "reader",
            "rights",
            "restore",
            "routes",
            "sdk",
            "tour",
            "trade");
    private static final Map<Language, Map<String, String>> ALL = load();

    private final Language language;
    private final Map<String, String> texts;

    private Texts(Language language) {
        this.language = language;
        this.texts = ALL.getOrDefault(language, Map.of());
    }

    public static Texts in(Language language) {
        return new Texts(language);
    }

    private static Map<Language, Map<String, String>> load() {
        ResourceBundle.Control exact =
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
        Map<Language, Map<String, String>> all = new EnumMap<>(Language.class);
        for (Language language : Language.values()) {
            Map<String, String> texts = new HashMap<>();
            for (String area : AREAS) {
                ResourceBundle bundle = ResourceBundle.getBundle(
                        "com.jitrace.app.text." + area, language.locale(), Texts.class.getClassLoader(), exact);
                bundle.keySet().forEach(key -> texts.put(key, bundle.getString(key)));
            }
            all.put(language, Map.copyOf(texts));
        }
        return all;
    }

    public Language language() {
        return language;
    }

    public boolean has(String key) {
        return texts.containsKey(key);
    }

    /** The text with its arguments {0}, {1}…; an unknown key is returned unchanged, so that a missing text never breaks a page. */
    public String say(String key, Object... values) {
        String text = texts.get(key);
        if (text == null) {
            return key;
        }
        boolean plain = text.indexOf('{') < 0 && text.indexOf('\'') < 0;
        return plain
                ? text
                : new MessageFormat(text, language.locale())
                        .format(Stream.of(values)
                                .map(value -> value instanceof Translated words ? words.in(language) : value)
                                .toArray());
    }

    /** The texts whose keys begin like this, with their placeholders, for scripts that fill them in. */
    public Map<String, String> startingWith(String prefix) {
        return texts.entrySet().stream()
                .filter(text -> text.getKey().startsWith(prefix))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** A number with the language's separators: 98,884. */
    public String number(long count) {
        return NumberFormat.getIntegerInstance(language.locale()).format(count);
    }
}
