package com.jitrace.launcher.process;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes commands that an operator can paste into a POSIX shell. The launcher does not load the chain's classes, which have their own. */
public final class ShellCommands {
    private ShellCommands() {}

    /** A call of this jar with the launcher's Java. */
    public static String jar(Path jar, Object... arguments) {
        return words(Path.of(System.getProperty("java.home"), "bin/java"), "-jar", jar) + " " + words(arguments);
    }

    /** Words are quoted where a shell would split or expand them. */
    public static String words(Object... words) {
        return Stream.of(words)
                .map(String::valueOf)
                .map(word -> word.matches("[\\w./:@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
