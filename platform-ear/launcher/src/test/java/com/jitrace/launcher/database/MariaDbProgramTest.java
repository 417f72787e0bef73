package com.jitrace.launcher.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which server is taken where the packed one does not run. */
class MariaDbProgramTest {
    @TempDir
    Path home;

    @BeforeEach
    void aPackedServerThatEndsAtOnce() throws IOException {
        program("mariadb-11.4.5", "exit 1");
    }

    /** Returns its folder. */
    private String program(String name, String script) throws IOException {
        Path bin = Files.createDirectories(home.resolve(name + "/bin"));
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("mariadbd"), "#!/bin/sh\n" + script),
                PosixFilePermissions.fromString("rwx------"));
        Files.writeString(
                Files.createDirectories(home.resolve(name + "/share")).resolve("maria_add_gis_sp_bootstrap.sql"), "");
        return bin.toString();
    }

    private MariaDbProgram choose(String installed) throws IOException {
        return MariaDbProgram.choose(
                home, home.resolve("db"), program(installed, "echo Ver " + installed + "-MariaDB"));
    }

    @Test
    void oneLineSaysWhatToInstall() {
        assertThatThrownBy(() -> choose("10.5.1"))
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll("mariadb-server-core", "JITRACE_DB_URL")
                .hasMessageNotContaining("\n");
    }

    @Test
    void anOlderServerDoesNotGetTheDataOfThePackedOne() throws IOException {
        Files.createDirectories(home.resolve("db/mysql"));
        assertThatThrownBy(() -> choose("10.11.6")).hasMessageContainingAll("MariaDB 11.4", "restore a backup");
        assertThat(choose("11.8.2").number()).isEqualTo("11.8.2");
    }

    @Test
    void dataStayWithTheirServerWhenThePackedOneRunsAgain() throws IOException {
        MariaDbProgram installed = choose("10.11.6");
        Files.createDirectories(home.resolve("db/mysql"));
        installed.noteAsWriterOf(home.resolve("db"));
        program("mariadb-11.4.5", "echo Ver 11.4.5-MariaDB");
        assertThat(choose("10.11.9").number()).isEqualTo("10.11.9");
    }
}
