package com.jitrace.launcher.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLibrarySelectorTest {
    @Test
    void onlyLibrariesWithoutBeansPagesAndOwnClassesGoToTheServer(@TempDir Path war) throws IOException {
        jar(war, "z-plain.jar", "org/example/Tool.class");
        jar(war, "a-plain.jar", "org/example/Other.class");
        jar(war, "beans.jar", "META-INF/beans.xml");
        jar(war, "pages.jar", "META-INF/resources/");
        jar(war, "ours.jar", "com/jitrace/");
        jar(war, "migrations.jar", "db/");
        assertThat(ServerLibrarySelector.withoutBeans(war))
                .extracting(file -> file.getFileName().toString())
                .containsExactly("a-plain.jar", "z-plain.jar");
    }

    @Test
    void aLibraryHasTheSamePathThroughALink(@TempDir Path folder) throws IOException {
        Path library = Files.createFile(folder.resolve("plain.jar"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder);
        assertThat(ServerLibrarySelector.realPath(link.resolve("plain.jar"))).isEqualTo(library.toRealPath());
    }

    private static void jar(Path war, String name, String entry) throws IOException {
        Path folder = Files.createDirectories(war.resolve("WEB-INF/lib"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            jar.putNextEntry(new JarEntry(entry));
            jar.closeEntry();
        }
    }
}
