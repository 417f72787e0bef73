package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedDemoTest {
    private static final Pattern EXCLUDED = Pattern.compile("<exclude>(\\w[^<]*)</exclude>");
    private static final Pattern NESTED = Pattern.compile("@Nested\\s+@Order\\(\\d+\\)\\s+class \\w+ extends (\\w+) ");

    @Test
    void eachClassThatTheBuildLeavesOutRunsOnceInsideAnother() throws IOException {
        List<String> nested = new ArrayList<>();
        try (Stream<Path> all = Files.walk(Path.of("src/test/java"))) {
            for (Path source :
                    all.filter(file -> file.toString().endsWith("IT.java")).toList()) {
                found(NESTED, source).forEach(nested::add);
            }
        }
        assertThat(found(EXCLUDED, Path.of("pom.xml")).flatMap(names -> Stream.of(names.split(", "))))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(nested);
    }

    private static Stream<String> found(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results().map(result -> result.group(1));
    }
}
