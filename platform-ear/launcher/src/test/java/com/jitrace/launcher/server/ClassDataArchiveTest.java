package com.jitrace.launcher.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassDataArchiveTest {
    @Test
    void aFirstStartNotesItsClassesAndTheNextOneReadsTheArchive(@TempDir Path folder) throws Exception {
        Path jar = Files.createFile(folder.resolve("empty.txt"));
        try (DataFolder home = DataFolder.open(folder.resolve("home"), line -> {})) {
            ClassDataArchive first = ClassDataArchive.of(folder, List.of(jar), home);
            assertThat(first.options()).singleElement().asString().startsWith("-XX:DumpLoadedClassList=");
            assertThat(first.makeInTheBackground()).as("no class noted yet").isEmpty();

            Path noted = Path.of(first.options().get(0).split("=")[1]);
            Files.writeString(
                    noted, "java/lang/Object id: 0\ncom/example/Bean id: 1 super: 0 source: /elsewhere.jar\n");
            ChildProcess making = first.makeInTheBackground().orElseThrow();
            assertThat(first.makeInTheBackground()).as("one process makes it").isEmpty();
            assertThat(making.ended().get(2, TimeUnit.MINUTES))
                    .as(making.logTail())
                    .isZero();
            DeadlinePoller.await(Duration.ofMinutes(2), () -> first.options().size() > 1);
            assertThat(first.options()).first().asString().startsWith("-XX:SharedArchiveFile=" + folder);
        }
    }

    @Test
    void anotherClassPathHasAnotherArchive(@TempDir Path folder) throws IOException {
        Path jar = Files.createFile(folder.resolve("a.jar"));
        try (DataFolder home = DataFolder.open(folder.resolve("home"), line -> {})) {
            List<String> before =
                    ClassDataArchive.of(folder, List.of(jar), home).options();
            Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000));
            assertThat(ClassDataArchive.of(folder, List.of(jar), home).options())
                    .isNotEqualTo(before);
        }
    }
}
