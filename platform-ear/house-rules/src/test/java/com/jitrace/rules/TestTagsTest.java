package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Any tag takes an integration test out of {@code .ci/run}, and no report would miss it. */
class TestTagsTest {
    private static final List<String> MODULES = List.of(
            "chain-ejb",
            "platform-ear/acceptance",
            "platform-ear/launcher",
            "tenant-web/demo",
            "tenant-web/domain",
            "tenant-web/web");
    private static final Pattern TAGS_IN_A_ROW = Pattern.compile("(@Tag\\(\"[^\"]*\"\\)\\s*)+");
    private static final Pattern TAG_OF_A_RUN = Pattern.compile(
            "\"(always|everyday|benchmark|guide-pictures|deep-(chain|installation|databases|connectors|rest|app))\"");

    @Test
    void theTagsOfEachIntegrationTestNameARun() throws IOException {
        List<String> neverRun = new ArrayList<>();
        for (String module : MODULES) {
            for (Path test : integrationTests(module)) {
                TAGS_IN_A_ROW
                        .matcher(Files.readString(test))
                        .results()
                        .filter(tags -> !TAG_OF_A_RUN.matcher(tags.group()).find())
                        .forEach(tags -> neverRun.add(
                                test.getFileName() + " " + tags.group().strip()));
            }
        }
        assertThat(neverRun).as("see the tags in docs/develop/testing.md").isEmpty();
    }

    private static List<Path> integrationTests(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/test/java"))) {
            return files.filter(file -> file.toString().endsWith("IT.java")).toList();
        }
    }
}
