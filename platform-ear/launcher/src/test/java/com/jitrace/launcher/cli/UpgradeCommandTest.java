package com.jitrace.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.home.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeCommandTest {
    @TempDir
    private Path place;

    private final List<String> said = new ArrayList<>();
    private final List<List<String>> backups = new ArrayList<>();
    private int backupEndsWith = CommandLine.DONE;
    private UnpackedInstallation installation;

    @BeforeEach
    void install() throws IOException {
        Path root = archive("1.2.0", 0);
        Files.createDirectories(root.resolve("etc"));
        Files.writeString(root.resolve("etc/jitrace.conf"), "JITRACE_BASE_URL=https://trace.example.com\n");
        Map<String, String> given = Map.of("JITRACE_CONF", "etc/jitrace.conf");
        installation = UnpackedInstallation.at(root, name -> given.getOrDefault(name, ""));
    }

    @Test
    void aBackupComesFirstAndThenWhatIsLeftToDo() throws IOException {
        Path next = archive("1.10.0", 0);
        assertThat(upgrade(next.toString(), "/backups")).isZero();
        assertThat(backups).containsExactly(List.of("/backups"));
        assertThat(String.join("\n", said))
                .contains("cp " + installation.root() + "/etc/jitrace.conf " + next + "/etc/jitrace.conf")
                .contains("mv " + installation.root() + "/work " + next + "/work")
                .contains("ln -sfn " + next + " /opt/jitrace");
        assertThat(Files.readString(next.resolve("asked")))
                .isEqualTo("doctor " + installation.settings().home() + "\n");
    }

    @Test
    void nothingIsReadyWithoutABackupOrWithAnUnhealthyMachine() throws IOException {
        String unhealthy = archive("1.3.0", 1).toString();
        assertThatThrownBy(() -> upgrade(unhealthy)).hasMessageContaining("version 1.3.0 finds something wrong");
        backupEndsWith = CommandLine.FAILED;
        assertThatThrownBy(() -> upgrade(unhealthy)).hasMessageContaining("there is no backup");
        assertThat(said).isEmpty();
    }

    @Test
    void whatIsNoNewerArchiveIsRefusedBeforeTheBackup() throws IOException {
        String older = archive("1.1.9", 0).toString();
        assertThatThrownBy(() -> upgrade()).hasMessageContaining("name the folder");
        assertThatThrownBy(() -> upgrade(place.toString())).hasMessageContaining("no unpacked archive");
        assertThatThrownBy(() -> upgrade(older)).hasMessageContaining("older than this one (1.2.0)");
        assertThat(backups).isEmpty();
    }

    @Test
    void aRunningInstallationIsStoppedOnlyAfterItsBackup() throws IOException {
        String next = archive("2.0.0", 0).toString();
        try (DataFolder running = DataFolder.open(installation.settings().home(), line -> {})) {
            assertThat(upgrade(next)).isZero();
        }
        assertThat(backups).hasSize(1);
        assertThat(said.get(1)).contains("systemctl stop jitrace");
    }

    private int upgrade(String... arguments) {
        return new UpgradeCommand((settings, more, say) -> {
                    backups.add(more);
                    return backupEndsWith;
                })
                .run(installation, List.of(arguments), said::add);
    }

    /** An archive whose doctor notes what it was asked and ends with this code. */
    private Path archive(String version, int doctor) throws IOException {
        Path root = Files.createDirectories(place.resolve("jitrace-" + version));
        Files.writeString(root.resolve("VERSION"), version + "\n");
        Path script = Files.createDirectories(root.resolve("bin")).resolve("jitrace");
        Files.writeString(
                script, "#!/bin/sh\necho \"$1 $JITRACE_HOME\" > " + root.resolve("asked") + "\nexit " + doctor + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return root;
    }
}
