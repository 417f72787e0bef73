package com.jitrace.app.text;

import com.ibm.icu.text.MessagePattern;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The file of one language, checked against the English texts.
 *
 * @param texts those that can be used
 * @param faults a sentence about each of the others
 */
record LanguageFile(Map<String, String> texts, List<String> faults) {
    private static final Pattern PLAIN_PLACEHOLDER = Pattern.compile("\\{[0-9]}");
    private static final Pattern NAMED_PLACEHOLDER = Pattern.compile("%[a-z]+%");

    /** @throws IllegalArgumentException for a malformed escape */
    static LanguageFile parse(String content, Map<String, String> english) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(content.replace("\uFEFF", "")));
        LanguageFile file = new LanguageFile(new HashMap<>(), new ArrayList<>());
        for (String key : new TreeSet<>(lines.stringPropertyNames())) {
            // in a message pattern a straight apostrophe would hide the placeholder behind it
            String text = lines.getProperty(key).replace('\'', '’');
            fault(key, text, english)
                    .ifPresentOrElse(fault -> file.faults.add(key + " " + fault), () -> file.texts.put(key, text));
        }
        return file;
    }

    private static Optional<String> fault(String key, String text, Map<String, String> english) {
        String original = english.get(key);
        if (original == null || !Languages.isForConsumers(key)) {
            return Optional.of("is no text of the consumers' pages");
        } else if (text.isBlank()) {
            return Optional.of("is empty");
        } else if (key.startsWith("m.")
                && PLAIN_PLACEHOLDER.matcher(text).replaceAll("").contains("{")) {
            return Optional.of("can have only plain placeholders like {0}, because a script fills it in");
        }
        try {
            return placeholders(text).equals(placeholders(original))
                    ? Optional.empty()
                    : Optional.of("must have the placeholders " + placeholders(original));
        } catch (IllegalArgumentException malformed) {
            return Optional.of("is no message pattern: " + malformed.getMessage());
        }
    }

    /** Those of the pattern, and those like %time% that the proof's script fills in. */
    private static Set<String> placeholders(String text) {
        Set<String> all = new TreeSet<>();
        MessagePattern pattern = new MessagePattern(text);
        for (int i = 0; i < pattern.countParts(); i++) {
            if (pattern.getPartType(i) == MessagePattern.Part.Type.ARG_START) {
                all.add("{" + pattern.getSubstring(pattern.getPart(i + 1)) + "}");
            }
        }
        NAMED_PLACEHOLDER.matcher(text).results().forEach(found -> all.add(found.group()));
        return all;
    }
}
