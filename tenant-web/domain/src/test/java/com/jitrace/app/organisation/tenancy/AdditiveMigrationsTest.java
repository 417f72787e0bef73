package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The previous release must go on working on the tables of this one (CONTRIBUTING.md, "A migration"). */
class AdditiveMigrationsTest {
    private static final Path FOLDER =
            Path.of(System.getProperty("jitrace.root", "../.."), "sql/src/main/resources/db");

    private static final Pattern BREAKING = Pattern.compile(
            "\\b(DROP|RENAME|TRUNCATE|CHANGE|DELETE FROM rm_\\w+|UPDATE rm_cursor)\\b|\\bADD (?![^,;]*DEFAULT)[^,;]*NOT NULL",
            Pattern.CASE_INSENSITIVE);

    /** The numbers are those of the last migrations that no older node runs beside. */
    @ParameterizedTest
    @CsvSource({"control, 63", "organisation, 126", "readmodel, 10"})
    void aMigrationRemovesOnlyWhatNoAdmittedProgramUses(String set, int exemptUpTo) throws IOException {
        int oldestProgram = highest(
                        "oldest_program (?:=|INT NOT NULL DEFAULT) (\\d+)", String.join("", after("control", 0)))
                .orElseThrow();

        assertThat(after(set, exemptUpTo)).allMatch(sql -> isAllowed(sql, oldestProgram));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | ALTER TABLE a ADD COLUMN b DECIMAL(9, 2) NOT NULL DEFAULT 0, ADD KEY c (b); -- we drop d later
            false | ALTER TABLE a ADD COLUMN b DECIMAL(9, 2) NOT NULL, ADD COLUMN c INT DEFAULT 0;
            false | DELETE FROM rm_run;
            false | ALTER TABLE a DROP COLUMN b; -- unused since 71
            true  | ALTER TABLE a DROP COLUMN b; -- unused since 70
            """)
    void theRuleTellsAdditionsFromRemovals(boolean allowed, String sql) {
        assertThat(isAllowed(sql, 70)).isEqualTo(allowed);
    }

    private static boolean isAllowed(String sql, int oldestProgram) {
        return !BREAKING.matcher(sql.replaceAll("--.*|\\([^()]*\\)", "")).find()
                || highest("-- unused since (\\d+)", sql).orElse(Integer.MAX_VALUE) <= oldestProgram;
    }

    private static OptionalInt highest(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .max();
    }

    private static List<String> after(String set, int version) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER.resolve(set))) {
            for (Path file : files.toList()) {
                if (highest("V(\\d+)__", file.toString()).orElseThrow() > version) {
                    texts.add(Files.readString(file));
                }
            }
        }
        return texts;
    }
}
