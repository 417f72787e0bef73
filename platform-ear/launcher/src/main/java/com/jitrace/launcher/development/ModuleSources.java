package com.jitrace.launcher.development;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The sources of one module, and the place of its classes in the exploded application.
 *
 * @param folder the folder with src/main
 * @param classes a folder or a jar
 * @param processor the jar of Hibernate's processor, for a module with repositories; it finds its libraries on the class path
 */
record ModuleSources(Path folder, Path classes, Optional<Path> processor) {
    /** As in the build of tenant-web/domain. */
    private static final List<String> PROCESSOR_OPTIONS = List.of(
            "-processor",
            "org.hibernate.processor.HibernateProcessor",
            "-AsuppressJakartaDataMetamodel=true",
            "-AfullyAnnotationConfigured=true",
            "-Aindex=false");

    Path java() {
        return folder.resolve("src/main/java");
    }

    Path resources() {
        return folder.resolve("src/main/resources");
    }

    /** Compiles these files and puts their classes into the application. Returns the compiler's errors, or "" if there are none. */
    String compile(List<Path> files, List<Path> classPath) throws IOException {
        Path made = Files.createTempDirectory("classes");
        List<String> options = new ArrayList<>(processor.isPresent() ? PROCESSOR_OPTIONS : List.of("-proc:none"));
        options.addAll(List.of(
                "-nowarn",
                "-parameters",
                "-g",
                "-d",
                made.toString(),
                "-cp",
                Stream.concat(classPath.stream(), processor.stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(":"))));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();
        boolean compiled;
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            compiled = compiler.getTask(said, manager, null, options, null, manager.getJavaFileObjectsFromPaths(files))
                    .call();
        }
        if (compiled) {
            put(made, made);
        }
        return compiled ? "" : said.toString();
    }

    /** Copies files into the module's classes, with their paths relative to {@code below}. */
    void put(Path from, Path below) throws IOException {
        if (Files.isDirectory(classes)) {
            copy(from, below, classes);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(classes)) {
                copy(from, below, jar.getPath("/"));
            }
        }
    }

    private static void copy(Path from, Path below, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path place = target.resolve(below.relativize(file).toString());
                Path parent = place.getParent();
                if (parent != null) {
                    Files.createDirectories(parent);
                }
                Files.copy(file, place, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
