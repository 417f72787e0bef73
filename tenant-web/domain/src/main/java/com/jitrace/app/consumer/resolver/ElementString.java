package com.jitrace.app.consumer.resolver;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A sequence of application identifiers with their values (GS1 General Specifications, section 7.8). */
record ElementString(List<Element> elements) {
    private static final char SEPARATOR = '^';
    private static final int KEY_CHARACTERS_OF_GRAI = 14;
    private static final int KEY_CHARACTERS_OF_OTHERS = 13;

    /** An application identifier with a valid value. */
    record Element(String ai, String value) {
        static Element of(String ai, String value) throws Gs1SyntaxException {
            ApplicationIdentifiers.known(ai).check(value);
            return new Element(ai, value);
        }
    }

    ElementString {
        elements = List.copyOf(elements);
    }

    /** With {@code ^} before the first element and after every value without a fixed length. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        boolean separate = true;
        for (Element element : elements) {
            text.append(separate ? SEPARATOR + element.ai() : element.ai()).append(element.value());
            separate = !ApplicationIdentifiers.find(element.ai()).orElseThrow().endsByItself();
        }
        return text.toString();
    }

    /** Reads the form that {@link #toString} writes. */
    static ElementString read(String text) throws Gs1SyntaxException {
        List<Element> elements = new ArrayList<>();
        int at = 0;
        boolean separated = true;
        while (at < text.length() || elements.isEmpty()) {
            boolean separator = at < text.length() && text.charAt(at) == SEPARATOR;
            if (separated && !separator) {
                throw new Gs1SyntaxException("A separator is missing at place " + at + ".");
            }
            at += separator ? 1 : 0;
            ApplicationIdentifier identifier = ApplicationIdentifiers.leading(text.substring(at));
            int from = at + identifier.ai().length();
            int end = text.indexOf(SEPARATOR, from) < 0 ? text.length() : text.indexOf(SEPARATOR, from);
            if (identifier.endsByItself()) {
                int length = identifier.parts().stream()
                        .mapToInt(IdentifierComponent::max)
                        .sum();
                end = Math.min(end, from + length);
            }
            elements.add(Element.of(identifier.ai(), text.substring(from, end)));
            at = end;
            separated = !identifier.endsByItself();
        }
        return new ElementString(elements);
    }

    /** Reads {@code (01)09506000134352(10)ABC}; an opening bracket inside a value is written {@code \(}. */
    static ElementString readBracketed(String text) throws Gs1SyntaxException {
        List<Element> elements = new ArrayList<>();
        int at = 0;
        while (at < text.length() || elements.isEmpty()) {
            int close = text.indexOf(')', at);
            if (close < 0 || text.charAt(at) != '(') {
                throw new Gs1SyntaxException("An identifier stands in round brackets: \"" + text.substring(at) + "\".");
            }
            int end = close + 1;
            StringBuilder value = new StringBuilder();
            for (; end < text.length() && text.charAt(end) != '('; end++) {
                boolean escaped = text.startsWith("\\(", end);
                end += escaped ? 1 : 0;
                value.append(text.charAt(end));
            }
            elements.add(Element.of(text.substring(at + 1, close), value.toString()));
            at = end;
        }
        return new ElementString(elements);
    }

    /** Checks the combination: no identifier has two values, none excludes another one, and required ones are present. */
    void checkTogether() throws Gs1SyntaxException {
        Map<String, String> values = new HashMap<>();
        for (Element element : elements) {
            String before = values.putIfAbsent(element.ai(), element.value());
            if (before != null && !before.equals(element.value())) {
                throw new Gs1SyntaxException("(" + element.ai() + ") stands there twice with different values.");
            }
        }
        for (String ai : values.keySet()) {
            ApplicationIdentifier identifier = ApplicationIdentifiers.known(ai);
            for (String other : values.keySet()) {
                if (identifier.excludes(other)) {
                    throw new Gs1SyntaxException("(" + ai + ") and (" + other + ") exclude each other.");
                }
            }
            if (!identifier.needs().isEmpty()
                    && identifier.needs().stream().noneMatch(group -> covers(values, group))) {
                throw new Gs1SyntaxException("(" + ai + ") needs one of "
                        + identifier.needs().stream()
                                .map(group -> "(" + String.join(") with (", group) + ")")
                                .collect(Collectors.joining(", "))
                        + ".");
            }
        }
        checkSignature(values);
    }

    private static boolean covers(Map<String, String> values, List<String> group) {
        return group.stream()
                .allMatch(
                        pattern -> values.keySet().stream().anyMatch(ai -> ApplicationIdentifier.matches(pattern, ai)));
    }

    /** A digital signature (8030) belongs to a single item, so a key that can have a serial component must have one. */
    private static void checkSignature(Map<String, String> values) throws Gs1SyntaxException {
        boolean classOnly = values.getOrDefault("253", "").length() == KEY_CHARACTERS_OF_OTHERS
                || values.getOrDefault("255", "").length() == KEY_CHARACTERS_OF_OTHERS
                || values.getOrDefault("8003", "").length() == KEY_CHARACTERS_OF_GRAI;
        if (values.containsKey("8030") && classOnly) {
            throw new Gs1SyntaxException("(8030) needs a key with a serial component.");
        }
    }
}
