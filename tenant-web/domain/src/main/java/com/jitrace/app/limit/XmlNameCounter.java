package com.jitrace.app.limit;

import java.util.HashSet;
import java.util.Set;

/**
 * Counts the different names in an XML document: of elements, attributes, prefixes, namespaces and instructions. The JDK's parser keeps each until
 * the document ends, also when it streams, and has no limit for them.
 */
public final class XmlNameCounter {
    public static final int NAMES_MAX = 10_000;
    public static final int CHARACTERS_MAX = 1_000_000;

    private final Set<String> names = new HashSet<>();
    private long characters;

    /** False once the document has passed a limit. */
    public boolean admit(String name) {
        if (names.add(name)) {
            characters += name.length();
        }
        return names.size() <= NAMES_MAX && characters <= CHARACTERS_MAX;
    }
}
