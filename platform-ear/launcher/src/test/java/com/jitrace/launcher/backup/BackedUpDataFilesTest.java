package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackedUpDataFilesTest {
    @Test
    void filesThatComeAndGoDoNotStopABackup(@TempDir Path home, @TempDir Path folder) throws IOException {
        Path files = Files.createDirectory(home.resolve("files"));
        LauncherSettings settings = LauncherSettings.from(name -> name.equals("JITRACE_HOME") ? home.toString() : "");
        CompletableFuture<Void> jobs = CompletableFuture.runAsync(() -> writeAndDelete(files));
        try (BackupFile backup = BackupFile.create(
                folder.resolve("backup.tar.gz"), RecoveryKey.generate().publicHalf(), 0)) {
            while (!jobs.isDone()) {
                new BackedUpDataFiles(settings, false).write(backup);
            }
            backup.finish();
        } finally {
            jobs.join();
        }
        assertThat(folder.resolve("backup.tar.gz")).isNotEmptyFile();
    }

    private static void writeAndDelete(Path files) {
        try {
            for (int i = 0; i < 5_000; i++) {
                Files.delete(Files.writeString(files.resolve("result-" + i), "codes"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
