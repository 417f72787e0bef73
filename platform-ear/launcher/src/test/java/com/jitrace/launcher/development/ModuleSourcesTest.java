package com.jitrace.launcher.development;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hibernate.processor.HibernateProcessor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleSourcesTest {
    @TempDir
    Path folder;

    private ModuleSources module;

    @BeforeEach
    void aModuleWithAJar() throws IOException {
        Path jar = folder.resolve("module.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("kept.txt"));
            out.closeEntry();
        }
        module = new ModuleSources(folder.resolve("module"), jar, Optional.empty());
        Files.createDirectories(module.java());
        Files.createDirectories(module.resources());
    }

    @Test
    void aSavedClassAndTextAreFoundCompiledAndPutIntoTheJar() throws Exception {
        SourceFileWatcher watch = new SourceFileWatcher(List.of(module.java(), module.resources()));
        Path source = Files.writeString(
                module.java().resolve("Bottle.java"),
                "public class Bottle { public String toString() { return \"red\"; } }");
        Path text = Files.writeString(module.resources().resolve("names.txt"), "Lot");
        assertThat(watch.changed()).containsExactlyInAnyOrder(source, text);
        assertThat(watch.changed()).isEmpty();
        Files.setLastModifiedTime(source, FileTime.fromMillis(1_000));
        assertThat(watch.changed()).containsExactly(source);

        assertThat(module.compile(List.of(source), List.of())).isEmpty();
        module.put(text, module.resources());
        try (URLClassLoader loader =
                new URLClassLoader(new java.net.URL[] {module.classes().toUri().toURL()}, null)) {
            assertThat(loader.loadClass("Bottle").getConstructor().newInstance())
                    .hasToString("red");
            assertThat(loader.getResource("names.txt")).isNotNull();
            assertThat(loader.getResource("kept.txt")).isNotNull();
        }
    }

    @Test
    void aChangedQueryIsCheckedAndGetsIntoTheRepositorysBean() throws Exception {
        Path processor = Path.of(HibernateProcessor.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        module = new ModuleSources(module.folder(), module.classes(), Optional.of(processor));
        List<Path> classPath = Stream.concat(
                        Stream.of(module.classes()),
                        Pattern.compile(":")
                                .splitAsStream(System.getProperty("java.class.path"))
                                .map(Path::of))
                .filter(entry -> !entry.equals(processor))
                .toList();
        Path entity = Files.writeString(module.java().resolve("Bottle.java"), """
                package cellar;
                @jakarta.persistence.Entity
                public class Bottle { @jakarta.persistence.Id String code; int year; }
                """);
        assertThat(module.compile(List.of(entity, repository("year > 2000")), classPath))
                .isEmpty();

        assertThat(module.compile(List.of(repository("yaer > 2020")), classPath))
                .contains("yaer");
        assertThat(module.compile(List.of(repository("year > 2020")), classPath))
                .isEmpty();

        try (FileSystem jar = FileSystems.newFileSystem(module.classes())) {
            assertThat(Files.readString(jar.getPath("cellar/BottleRepository_.class"), StandardCharsets.ISO_8859_1))
                    .contains("year > 2020");
        }
    }

    private Path repository(String condition) throws IOException {
        return Files.writeString(module.java().resolve("BottleRepository.java"), """
                package cellar;
                interface BottleRepository {
                    org.hibernate.Session session();
                    @org.hibernate.annotations.processing.HQL("from Bottle where %s") java.util.List<Bottle> young();
                }
                """.formatted(condition));
    }

    @Test
    void whatDoesNotCompileIsSaidWithItsLine() throws IOException {
        Path source =
                Files.writeString(module.java().resolve("Bottle.java"), "public class Bottle {\n int x = \"a\"; }");
        assertThat(module.compile(List.of(source), List.of()))
                .contains("Bottle.java:2")
                .contains("incompatible types");
    }
}
