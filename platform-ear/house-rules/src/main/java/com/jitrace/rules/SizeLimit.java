package com.jitrace.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A limit with a list of exceptions that can only shrink. The list has one name and its size in each line, such as {@code GoodsMovementPage 12};
 * {@code #} begins a comment.
 *
 * @param unit what is counted, in the plural, for the messages
 */
record SizeLimit(int max, String unit) {
    /** What is above the limit without an exception, and which exceptions are out of date; empty if there is nothing. */
    List<String> violations(Map<String, Integer> sizes, Path exceptions) throws IOException {
        Map<String, Integer> allowed = read(exceptions);
        List<String> found = new ArrayList<>();
        new TreeMap<>(sizes).forEach((name, size) -> {
            int limit = Math.max(max, allowed.getOrDefault(name, max));
            if (size > limit) {
                found.add("%s has %d %s, but may have %d: divide it (its line would be \"%s %d\")"
                        .formatted(name, size, unit, limit, name, size));
            }
        });
        allowed.forEach((name, listed) -> {
            int size = sizes.getOrDefault(name, 0);
            if (size <= max) {
                found.add("%s: delete the line \"%s %d\"".formatted(exceptions.getFileName(), name, listed));
            } else if (size < listed) {
                found.add("%s: lower the line to \"%s %d\"".formatted(exceptions.getFileName(), name, size));
            }
        });
        return found;
    }

    private static Map<String, Integer> read(Path exceptions) throws IOException {
        Map<String, Integer> allowed = new TreeMap<>();
        for (String raw : Files.readAllLines(exceptions)) {
            String line = raw.replaceFirst("#.*", "").strip();
            if (line.isEmpty()) {
                continue;
            }
            if (!line.matches("\\S+ [0-9]{1,6}")) {
                throw new IllegalArgumentException(exceptions + ": expected a name and a number, not: " + line);
            }
            int blank = line.indexOf(' ');
            if (allowed.put(line.substring(0, blank), Integer.valueOf(line.substring(blank + 1))) != null) {
                throw new IllegalArgumentException(exceptions + ": listed twice: " + line);
            }
        }
        return allowed;
    }
}
