package com.jitrace.launcher.server;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A copy of the exploded application with the packs, made for every start. It contains a page with a random text. If that text comes back over
 * HTTP, this copy is deployed, and not another application on the port.
 */
record ApplicationWorkCopy(Path folder, String proof) {
    static final String PROOF_PAGE = "/started.txt";

    static ApplicationWorkCopy make(
            Path war, List<Path> without, List<Path> packs, Path target, RandomGenerator random) {
        if (!Files.isDirectory(war.resolve("WEB-INF"))) {
            throw new StartFailedException(
                    "There is no application at " + war + ": build it first (./mvnw -Prun verify does)");
        }
        byte[] chosen = new byte[16];
        random.nextBytes(chosen);
        String proof = HexFormat.of().formatHex(chosen);
        try {
            DataFolder.delete(target);
            copy(war, target, without);
            Path libraries = Files.createDirectories(target.resolve("WEB-INF/lib"));
            for (int i = 0; i < packs.size(); i++) {
                // numbered, because a jar of the plugin folder may have the file name of a shipped one
                Files.copy(
                        packs.get(i),
                        libraries.resolve("pack-" + i + "-" + packs.get(i).getFileName()));
            }
            Files.writeString(target.resolve(PROOF_PAGE.substring(1)), proof);
            return new ApplicationWorkCopy(target, proof);
        } catch (IOException e) {
            throw new StartFailedException(
                    "The application could not be copied to " + target + ": " + e.getMessage(), e);
        }
    }

    static void copy(Path from, Path to) throws IOException {
        copy(from, to, List.of());
    }

    private static void copy(Path from, Path to, List<Path> without) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!without.contains(file)) {
                    Files.copy(file, to.resolve(from.relativize(file).toString()));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
