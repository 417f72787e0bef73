package com.jitrace.launcher.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
    @TempDir
    Path root;

    private final List<String> said = new ArrayList<>();

    @Test
    void aChildLeftBehindIsStoppedAndALookAlikeIsNot() throws Exception {
        Process foreign = new ProcessBuilder("sleep", "300").start();
        try (DataFolder first = DataFolder.open(root, said::add)) {
            ChildProcess child = ChildProcess.start(new ChildProcess.Order(
                    "mariadbd",
                    List.of("sleep", "300"),
                    Map.of("PATH", "/usr/bin:/bin"),
                    first.log("sleep"),
                    Duration.ofSeconds(5)));
            first.remember(child);
            // The state after kill -9: the record stays. One more line has the id of a foreign process with another
            // start tick.
            ProcessIdentity other = ProcessIdentity.of("micro", foreign.pid()).orElseThrow();
            String record = child.identity().line() + "\n"
                    + new ProcessIdentity("micro", other.pid(), other.startTick() + 1, other.boot()).line()
                    + "\nrubbish\n";
            Files.writeString(root.resolve("run/processes"), record);
            Path copy = Files.createDirectories(root.resolve("other/run")).resolve("processes");
            Files.writeString(copy, record);
            DataFolder.open(root.resolve("other"), said::add).close();
            assertThat(child.identity().alive()).isFalse();
        }
        assertThat(said).singleElement().asString().contains("stopped mariadbd");
        assertThat(foreign.isAlive()).isTrue();
        foreign.destroy();
        assertThat(foreign.waitFor(2, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void whoeverTakesOverFromAChildStandsInItsPlaceAndIsStoppedInItsTurn() throws IOException {
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            ChildProcess first = sleeping(folder, "validator-2");
            folder.remember(first);
            folder.remember(sleeping(folder, "micro"));
            first.stop();
            ChildProcess second = sleeping(folder, "validator-2");
            folder.replace(first, second);
            assertThat(Files.readAllLines(root.resolve("run/processes")).stream()
                            .map(line -> line.split(" ")[0]))
                    .containsExactly("launcher", "validator-2", "micro");
            assertThat(folder.stopping()).isFalse();
            folder.stopChildren();
            assertThat(folder.stopping()).isTrue();
            assertThat(second.alive()).isFalse();
        }
    }

    private static ChildProcess sleeping(DataFolder folder, String name) {
        return ChildProcess.start(new ChildProcess.Order(
                name,
                List.of("sleep", "300"),
                Map.of("PATH", "/usr/bin:/bin"),
                folder.log(name),
                Duration.ofSeconds(5)));
    }

    @Test
    void temporaryFilesAreGoneAtTheNextOpeningAndNothingElse() throws IOException {
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            Files.writeString(folder.tmp().resolve("old"), "x");
            Files.writeString(folder.root().resolve("kept"), "x");
        }
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            assertThat(folder.tmp()).isEmptyDirectory();
            assertThat(root.resolve("kept")).exists();
        }
        assertThat(root.resolve("run/old-tmp")).doesNotExist();
    }

    @Test
    void aLinkInPlaceOfTheTemporaryFolderBlocksNoLaterOpening() throws IOException {
        Files.createDirectories(root.resolve("scratch"));
        Files.createSymbolicLink(root.resolve("tmp"), Path.of("scratch"));
        DataFolder.open(root, said::add).close();
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            assertThat(folder.tmp()).isEmptyDirectory();
        }
        assertThat(root.resolve("scratch")).exists();
    }

    @Test
    void twoLaunchersCannotShareAFolder() {
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            assertThatThrownBy(() -> DataFolder.open(folder.root(), said::add))
                    .hasMessageContaining("in use by another launcher (process "
                            + ProcessHandle.current().pid());
        }
    }

    @Test
    void aPathTooLongForASocketIsRefusedBeforeAnythingIsWritten() {
        Path deep = root.resolve("x".repeat(100));
        assertThatThrownBy(() -> DataFolder.open(deep, said::add)).hasMessageContaining("too long for a socket");
        assertThat(deep).doesNotExist();
    }

    @Test
    void secretsStayTheSameAndAreTheOwnersAlone() throws IOException {
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            SecretFiles secrets = folder.secrets();
            assertThat(secrets.password("a")).matches("[0-9a-f]{48}").isEqualTo(secrets.password("a"));
            assertThat(secrets.password("b")).isNotEqualTo(secrets.password("a"));
            assertThat(Files.readAllBytes(secrets.keyEncryptionKey(0))).hasSize(32);
            for (Path file : List.of(secrets.keyEncryptionKey(0), folder.keys().resolve("a.password"))) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void noNewKeyIsMadeForOrganisationsThatHaveKeys() throws IOException {
        try (DataFolder folder = DataFolder.open(root, line -> {})) {
            assertThatThrownBy(() -> folder.secrets().keyEncryptionKey(2))
                    .hasMessageContaining("keys/kek is missing")
                    .hasMessageContaining("organisations (2)");
            assertThat(folder.keys().resolve("kek")).doesNotExist();
        }
    }

    @Test
    void aFolderWhoseRestoreDidNotFinishIsNotOpened() throws IOException {
        Files.createDirectories(root);
        Files.createFile(root.resolve(DataFolder.RESTORING));
        assertThatThrownBy(() -> DataFolder.open(root, line -> {})).hasMessageContaining("did not finish");
        Files.delete(root.resolve(DataFolder.RESTORING));
        DataFolder.open(root, line -> {}).close();
    }
}
