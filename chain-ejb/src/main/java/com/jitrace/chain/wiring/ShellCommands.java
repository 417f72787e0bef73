package com.jitrace.chain.wiring;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes commands that an operator can paste into a POSIX shell, in any folder. */
public final class ShellCommands {
    private ShellCommands() {}

    /** A call of the chain.jar that runs now, with the same Java. */
    public static String chainJar(Object... arguments) {
        return words(
                        Path.of(System.getProperty("java.home"), "bin/java"),
                        "-jar",
                        Path.of(System.getProperty("java.class.path")))
                + " " + words(arguments);
    }

    /** Paths become absolute, and words are quoted where a shell would split or expand them. */
    public static String words(Object... words) {
        return Stream.of(words)
                .map(word -> String.valueOf(word instanceof Path path ? path.toAbsolutePath() : word))
                .map(word -> word.matches("[\\w./:@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
