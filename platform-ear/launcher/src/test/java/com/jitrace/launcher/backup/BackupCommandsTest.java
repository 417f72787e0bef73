package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.database.SqlDump;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What both commands refuse, each time with one sentence and without a change. BackupIT shows the correct use. */
class BackupCommandsTest {
    @TempDir
    Path place;

    private final List<String> said = new ArrayList<>();

    private LauncherSettings settings() {
        Map<String, String> all = Map.of("JITRACE_ROOT", place.toString(), "JITRACE_HOME", "home");
        return LauncherSettings.from(name -> all.getOrDefault(name, ""));
    }

    private String backup(String... arguments) {
        said.clear();
        assertThat(BackupCommands.backup(settings(), List.of(arguments), said::add))
                .isEqualTo(1);
        assertThat(said).hasSize(1);
        return said.get(0);
    }

    private String restore(Path file) {
        said.clear();
        assertThat(BackupCommands.restore(settings(), List.of(file.toString()), said::add))
                .isEqualTo(1);
        assertThat(said).hasSize(1);
        return said.get(0);
    }

    private Path written(String name, String content) throws IOException {
        Path file = place.resolve("a backup.tar.gz");
        Files.deleteIfExists(file);
        try (BackupFile backup = BackupFile.create(file)) {
            backup.put(name, content.getBytes(StandardCharsets.UTF_8));
            backup.finish();
        }
        return file;
    }

    @Test
    void aBackupNeedsAPlaceAndSomethingToBackUp() {
        assertThat(backup()).startsWith("usage: backup");
        assertThat(backup("--all")).startsWith("usage: backup");
        assertThat(backup(place.resolve("backup.zip").toString())).contains("a backup's name ends with .tar.gz");
        assertThat(backup(place.toString())).contains("There is nothing to back up in " + place.resolve("home"));
        assertThat(place.resolve("home")).doesNotExist();
    }

    @Test
    void onlyABackupThatThisVersionKnowsIsRestored() throws IOException {
        assertThat(restore(place.resolve("gone.tar.gz"))).contains("There is no backup");
        assertThat(restore(Files.writeString(place.resolve("text.tar.gz"), "no archive")))
                .startsWith("The restore failed: ");
        assertThat(restore(written("other.txt", "x"))).endsWith("is no backup of JiTrace");
        assertThat(restore(written(BackupManifest.NAME, "jitrace-backup 2\n"))).contains("made by a newer version");
        assertThat(restore(written(BackupManifest.NAME, "jitrace-backup 1\nmoment x")))
                .contains("damaged label");
        assertThat(place.resolve("home")).doesNotExist();
    }

    @Test
    void aFolderWithDataIsNotTouched() throws IOException {
        Path db = Files.createDirectories(place.resolve("home/db"));
        Path file =
                written(BackupManifest.NAME, "jitrace-backup 1\nmoment 2000-01-01T00:00:00Z\nheight 3\nkeys true\n");
        assertThat(restore(file)).contains("has data already: db");
        assertThat(db).isEmptyDirectory();
    }

    @Test
    void aBackupIsForItsOwnerAndAppearsWhenItIsComplete() throws IOException {
        Path file = written("a", "b");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Path second = place.resolve("second.tar.gz");
        try (BackupFile unfinished = BackupFile.create(second)) {
            unfinished.put("a", new byte[3]);
        }
        assertThat(place)
                .isDirectoryNotContaining(one -> one.getFileName().toString().startsWith("second"));
    }

    @Test
    void eachValueStaysOnItsLine() {
        assertThat(SqlDump.quoted("O'Neill\\ \r\n\0")).isEqualTo("'O\\'Neill\\\\ \\r\\n\\0'");
    }
}
