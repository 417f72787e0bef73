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
    private int backups;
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
        upgrade(next.toString());
        assertThat(backups).isOne();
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

        assertThatThrownBy(() -> upgrade(place.toString())).hasMessageContaining("no unpacked archive");
        assertThatThrownBy(() -> upgrade(older)).hasMessageContaining("older than this one (1.2.0)");
        assertThat(backups).isZero();
    }

    @Test
    void aRunningInstallationIsStoppedOnlyAfterItsBackup() throws IOException {
        String next = archive("2.0.0", 0).toString();
        try (DataFolder running = DataFolder.open(installation.settings().home(), line -> {})) {
            upgrade(next);
        }
        assertThat(backups).isOne();
        assertThat(said.get(1)).contains("systemctl stop jitrace");
    }

    private void upgrade(String folder) {
        new UpgradeCommand(() -> {
                    backups++;
                    return backupEndsWith;
                })
                .run(installation, Path.of(folder), said::add);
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
