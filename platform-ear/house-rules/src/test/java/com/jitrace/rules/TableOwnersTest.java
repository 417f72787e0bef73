package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableOwnersTest {
    private static final String OWNERS = "lots: lot\nsync.*: rm_run";

    @TempDir
    Path folder;

    @BeforeEach
    void writeSources() throws IOException {
        write("V1.sql", "CREATE TABLE lot (id INT); CREATE TABLE rm_run (id INT);");
        write("lots/Lots.java", "String query = \"SELECT 1 FROM lot l, rm_run r\";");
        write("sync/model/Runs.java", "@Table(name = \"rm_run\") String word = \"a lot\";");
    }

    @Test
    void aForeignTableNeedsAnException() throws IOException {
        assertThat(violations(OWNERS, "")).containsExactly("lots names the table rm_run: move the query to its owner");
        assertThat(violations(OWNERS, "# old\nlots: rm_run")).isEmpty();
    }

    @Test
    void anExceptionThatIsNotNeededMustGo() throws IOException {
        assertThat(violations(OWNERS, "lots: rm_run\nsync.model: lot"))
                .containsExactly("exceptions.txt: delete lot from the line of sync.model");
    }

    @Test
    void eachTableHasExactlyOneOwner() throws IOException {
        assertThat(violations("lots: rm_run gone\nsync.*: rm_run", "lots: lot"))
                .containsExactly(
                        "owners.txt: delete gone from the line of lots",
                        "owners.txt: give lot exactly one owner",
                        "owners.txt: give rm_run exactly one owner");
    }

    private List<String> violations(String owners, String exceptions) throws IOException {
        return TableOwners.violations(
                folder, List.of(folder), write("owners.txt", owners), write("exceptions.txt", exceptions));
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
