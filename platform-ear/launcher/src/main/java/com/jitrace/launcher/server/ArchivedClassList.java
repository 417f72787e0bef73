package com.jitrace.launcher.server;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects from the JVM's list of loaded classes those that its archive can contain: all of the class path, and those of the application's own jars.
 * The JVM uses one of the latter only while its bytes are the same, so a rebuilt application needs no new archive.
 */
final class ArchivedClassList {
    /** A class that another loader has read; the numbers after its own are the ids of its supertypes. */
    private static final Pattern FROM_ELSEWHERE =
            Pattern.compile("(\\S+) id: (\\d+) super: ([\\d ]+(?:interfaces: [\\d ]+)?) source: (.*)");

    private static final Pattern OWN_JAR = Pattern.compile(".*/WEB-INF/lib/(?!pack-\\d)[^/]+\\.jar");

    private ArchivedClassList() {}

    /** The JVM refuses the whole list for a class that stands in it twice, or whose supertype is missing. */
    static List<String> archivable(List<String> lines) {
        Set<String> names = new HashSet<>();
        Set<String> leftOutIds = new HashSet<>();
        List<String> kept = new ArrayList<>();
        for (String line : lines) {
            Matcher other = FROM_ELSEWHERE.matcher(line);
            if (!other.matches()) {
                if (!line.contains(" super: ")) {
                    kept.add(line);
                }
            } else if (OWN_JAR.matcher(other.group(4)).matches()
                    && !other.group(1).contains("$$")
                    && Stream.of(other.group(3).split(" ")).noneMatch(leftOutIds::contains)
                    && names.add(other.group(1))) {
                kept.add(line);
            } else {
                leftOutIds.add(other.group(2));
            }
        }
        return kept;
    }
}
