package com.jitrace.app.web.rest.description;

import com.jitrace.app.web.rest.RestApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The classes of the REST interface in the build's output folder. */
final class CompiledClasses {
    private CompiledClasses() {}

    static List<Class<?>> all() {
        Path root = outputFolder();
        try (Stream<Path> files =
                Files.walk(root.resolve(RestApplication.class.getPackageName().replace('.', '/')))) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .sorted()
                    .<Class<?>>map(name -> load(name.replace(".class", "").replaceAll("[/\\\\]", ".")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path outputFolder() {
        try {
            return Path.of(RestApplication.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, RestApplication.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(name, e);
        }
    }
}
