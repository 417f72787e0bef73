package com.jitrace.launcher.server;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Selects the application's libraries that can be on the server's class path. The server searches every jar inside an application for beans,
 * servlets and pages before it starts. Libraries without any go on the server's class path instead, which saves the search and lets the JVM's class
 * archive contain them.
 */
final class ServerLibrarySelector {
    private static final List<String> SIGNS_OF_AN_APPLICATION =
            List.of("META-INF/beans.xml", "META-INF/resources/", "META-INF/web-fragment.xml", "com/jitrace/", "db/");

    private ServerLibrarySelector() {}

    /** Sorted by name, because the class archive is only valid for exactly one class path. */
    static List<Path> withoutBeans(Path war) {
        try (Stream<Path> all = Files.list(war.resolve("WEB-INF/lib"))) {
            return all.filter(file -> file.toString().endsWith(".jar"))
                    .filter(ServerLibrarySelector::isPlain)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new StartFailedException("The application's libraries cannot be read: " + e.getMessage(), e);
        }
    }

    /** Without links, so that each way to the same files has the same class archive. */
    static Path realPath(Path library) {
        try {
            return library.toRealPath();
        } catch (IOException e) {
            throw new StartFailedException(library + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static boolean isPlain(Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            return SIGNS_OF_AN_APPLICATION.stream().allMatch(sign -> jar.getEntry(sign) == null);
        } catch (IOException e) {
            throw new StartFailedException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
