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
    @TempDir
    Path folder;

    @BeforeEach
    void declareTables() throws IOException {
        write("goods/lot/LotTables.java", "DatabaseTable.ofOrganisation(\"lot\")");
        write("sync/model/ModelTables.java", "DatabaseTable.ofOrganisation(\"rm_run\")");
    }

    @Test
    void onlySyncNamesTheReadModel() throws IOException {
        write("sync/projection/Runs.java", "String query = \"SELECT 1 FROM rm_run\";");
        write("goods/lot/Lots.java", "String query = \"SELECT 1 FROM lot l, rm_run r\";");
        write("insight/Cache.java", "new Query(\"rm_run\")");

        assertThat(TableOwners.violations(List.of(folder)))
                .containsExactly(
                        "goods.lot names rm_run: ask a query class of sync",
                        "insight names rm_run: ask a query class of sync");
    }

    @Test
    void anotherAreaMayReadATableButNotChangeIt() throws IOException {
        write("goods/code/Codes.java", "String change = \"UPDATE lot SET label = ''\";");
        write("insight/Lists.java", "String query = \"SELECT 1 FROM lot FOR UPDATE\";");
        write("supply/Parts.java", "String change = \"DELETE FROM lot\";");

        assertThat(TableOwners.violations(List.of(folder)))
                .containsExactly("supply changes lot: call a repository of goods.lot");
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
