package com.jitrace.launcher.server;

import com.jitrace.launcher.trouble.StartFailedException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;

/** Finds jars on the launcher's class path by a file that only they contain. */
final class ClassPathJarFinder {
    private ClassPathJarFinder() {}

    static Path payaraMicro() {
        return holding("fish/payara/micro/PayaraMicro.class");
    }

    static Path connector() {
        return holding("com/mysql/cj/jdbc/MysqlDataSource.class");
    }

    private static Path holding(String resource) {
        URL found = ClassPathJarFinder.class.getClassLoader().getResource(resource);
        if (found == null || !found.getProtocol().equals("jar")) {
            throw new StartFailedException("No jar on the launcher's class path holds " + resource);
        }
        String file = found.getPath();
        return Path.of(URI.create(file.substring(0, file.indexOf("!/"))));
    }
}
