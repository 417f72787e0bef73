package com.jitrace.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** The blocks of the manual's page on high availability, so that the test runs what operators copy. */
final class AvailabilityManual {
    private static final Pattern BLOCK = Pattern.compile("```\\w+\n(.*?)```", Pattern.DOTALL);

    private AvailabilityManual() {}

    static String blockWith(String words) throws IOException {
        return BLOCK.matcher(Files.readString(Running.root().resolve("docs/operate/availability.md")))
                .results()
                .map(block -> block.group(1).strip())
                .filter(block -> block.contains(words))
                .findFirst()
                .orElseThrow();
    }
}
