package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.database.SqlDump;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What both commands refuse, each time with one sentence and without a change. BackupIT shows the correct use. */
class BackupCommandsTest {
    @TempDir
    Path place;

    private final RecoveryKey key = RecoveryKey.generate();
    private final List<String> said = new ArrayList<>();

    private LauncherSettings settings() {
        Map<String, String> all = Map.of("JITRACE_ROOT", place.toString(), "JITRACE_HOME", "home");
        return LauncherSettings.from(name -> all.getOrDefault(name, ""));
    }

    private String backup(Path target) {
        said.clear();
        assertThat(BackupCommands.backup(settings(), Optional.of(target), true, said::add))
                .isEqualTo(1);
        assertThat(said).hasSize(1);
        return said.get(0);
    }

    private String restore(Path file) throws IOException {
        Path keyFile = Files.writeString(place.resolve("key.asc"), key.text());
        return restore(file, List.of(keyFile));
    }

    private String restore(Path file, List<Path> keys) {
        said.clear();
        assertThat(BackupCommands.restore(
                        settings(), file, new RestoreOptions(false, Optional.empty(), keys), said::add))
                .isEqualTo(1);
        assertThat(said).hasSize(1);
        return said.get(0);
    }

    private Path written(String name, String content) throws IOException {
        Path file = place.resolve("a backup.tar.gz");
        Files.deleteIfExists(file);
        try (BackupFile backup = BackupFile.create(file, key.publicHalf(), 0)) {
            backup.put(name, content.getBytes(StandardCharsets.UTF_8));
            backup.finish();
        }
        return file;
    }

    @Test
    void aBackupNeedsAPlaceAndSomethingToBackUp() {

        assertThat(backup(place.resolve("backup.zip"))).contains("a backup's name ends with .tar.gz");
        assertThat(backup(place)).contains("There is nothing to back up in " + place.resolve("home"));
        assertThat(place.resolve("home")).doesNotExist();
    }

    @Test
    void onlyABackupThatThisVersionKnowsIsRestored() throws IOException {
        assertThat(restore(place.resolve("gone.tar.gz"))).contains("There is no backup");
        assertThat(restore(Files.writeString(place.resolve("text.tar.gz"), "no archive")))
                .endsWith("is no backup of JiTrace");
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
    void aPlainBackupOfAnEarlierVersionNeedsNoKey() throws IOException {
        Files.createDirectories(place.resolve("home/db"));
        Path file =
                written(BackupManifest.NAME, "jitrace-backup 1\nmoment 2000-01-01T00:00:00Z\nheight 3\nkeys true\n");
        try (InputStream content = new BackupDecryptor(List.of(key)).open(file)) {
            Files.copy(content, place.resolve("jitrace-20000101-000000.tar.gz"));
        }
        assertThat(restore(place, List.of()))
                .as("it is read up to the check of the folder")
                .contains("has data already: db");
    }

    @Test
    void aBackupIsForItsOwnerAndAppearsWhenItIsComplete() throws IOException {
        Path file = written("a", "b");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Path second = place.resolve("second.tar.gz");
        try (BackupFile unfinished = BackupFile.create(second, key.publicHalf(), 0)) {
            unfinished.put("a", new byte[3]);
        }
        assertThat(place)
                .isDirectoryNotContaining(one -> one.getFileName().toString().startsWith("second"));
    }

    @Test
    void aBackupOpensOnlyWithItsKeyAndOnlyUnchanged() throws IOException {
        Path file = written(BackupManifest.NAME, "jitrace-backup 2\n");
        assertThatThrownBy(() -> new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file))))
                .isInstanceOf(IOException.class);
        Path other = Files.writeString(
                place.resolve("other.asc"), RecoveryKey.generate().text());
        assertThat(restore(file, List.of(other)))
                .contains("is encrypted to the recovery key " + key.publicHalf().id());
        assertThat(restore(file, List.of(file))).contains("is no recovery key");

        byte[] bytes = Files.readAllBytes(file);
        assertThat(restore(Files.write(file, Arrays.copyOf(bytes, bytes.length - 30))))
                .contains("is damaged or was changed");
        bytes[bytes.length - 30] ^= 1;
        assertThat(restore(Files.write(file, bytes))).contains("is damaged or was changed");
        assertThat(place.resolve("home")).doesNotExist();
    }

    @Test
    void aBackupThatWouldFillTheDisksReserveLeavesNothing() throws IOException {
        try (BackupFile backup = BackupFile.create(place.resolve("large.gpg"), key.publicHalf(), Long.MAX_VALUE)) {
            assertThatThrownBy(() -> backup.put("a", new byte[1])).hasMessageContaining("make room");
        }
        assertThat(place).isEmptyDirectory();
    }

    @Test
    void eachValueStaysOnItsLine() {
        assertThat(SqlDump.quoted("O'Neill\\ \r\n\0")).isEqualTo("'O\\'Neill\\\\ \\r\\n\\0'");
    }
}
