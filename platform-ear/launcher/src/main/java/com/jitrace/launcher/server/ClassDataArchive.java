package com.jitrace.launcher.server;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An archive of the server's classes for the JVM (class data sharing), which shortens later starts. The first start records the classes that it
 * loads; when the server is ready, a process with lower priority creates the archive. An archive is valid for one JDK and one class path, so its name
 * contains a digest of both.
 */
final class ClassDataArchive {
    private static final Logger LOG = System.getLogger(ClassDataArchive.class.getName());
    private static final String DRAFT = "classes.jsa";
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(5);
    private static final Duration GIVEN_UP_AFTER = Duration.ofMinutes(15);

    private final Path file;
    private final Path noted;
    private final DataFolder home;
    private final String classPath;

    private ClassDataArchive(Path file, Path noted, DataFolder home, String classPath) {
        this.file = file;
        this.noted = noted;
        this.home = home;
        this.classPath = classPath;
    }

    static ClassDataArchive of(Path folder, List<Path> classPath, DataFolder home) {
        String all = classPath.stream().map(Path::toString).collect(Collectors.joining(":"));
        String name = "classes-" + digest(classPath);
        return new ClassDataArchive(folder.resolve(name + ".jsa"), home.tmp().resolve(name + ".txt"), home, all);
    }

    private static String digest(List<Path> classPath) {
        StringBuilder holdsFor = new StringBuilder(System.getProperty("java.vm.version"));
        try {
            for (Path jar : classPath) {
                holdsFor.append('\n').append(jar).append(' ').append(Files.getLastModifiedTime(jar));
            }
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(holdsFor.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 8);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new StartFailedException("The server's class path cannot be read: " + e.getMessage(), e);
        }
    }

    /** The JVM options that use the archive, or record the classes if there is none yet. */
    List<String> options() {
        return Files.exists(file)
                ? List.of("-XX:SharedArchiveFile=" + file, "-Xshare:auto", "-Xlog:cds=off")
                : List.of("-XX:DumpLoadedClassList=" + noted);
    }

    /** Starts the creation of the archive if there is none. The process must be stopped together with the server. */
    Optional<ChildProcess> makeInTheBackground() {
        if (Files.exists(file) || !Files.exists(noted)) {
            return Optional.empty();
        }
        try {
            Path classes = home.tmp().resolve("classes.txt");
            Files.write(classes, ArchivedClassList.archivable(Files.readAllLines(noted)));
            Optional<Path> place = draftFolder();
            if (place.isEmpty()) {
                return Optional.empty();
            }
            Path draft = place.get().resolve(DRAFT);
            ChildProcess making = ChildProcess.start(new ChildProcess.Order(
                    "classes",
                    List.of(
                            "/usr/bin/nice",
                            "-n",
                            "5",
                            UnpackedPayara.java().toString(),
                            "-Xshare:dump",
                            "-XX:SharedClassListFile=" + classes,
                            "-XX:SharedArchiveFile=" + draft,
                            "-cp",
                            classPath),
                    Map.of(),
                    home.log("classes"),
                    STOPS_WITHIN));
            home.remember(making);
            making.ended().thenAccept(code -> {
                home.forget(making);
                keep(place.get(), code == 0);
            });
            return Optional.of(making);
        } catch (IOException | StartFailedException e) {
            LOG.log(
                    Level.WARNING,
                    "could not create the class-data archive, so later starts will not be faster: {0}",
                    e);
            return Optional.empty();
        }
    }

    /** Empty while another server's process creates the same archive. */
    private Optional<Path> draftFolder() throws IOException {
        Path folder = Path.of(file + ".making");
        if (Files.exists(folder)
                && Files.getLastModifiedTime(folder)
                        .toInstant()
                        .isBefore(Instant.now().minus(GIVEN_UP_AFTER))) {
            DataFolder.delete(folder);
        }
        try {
            return Optional.of(Files.createDirectory(folder));
        } catch (FileAlreadyExistsException e) {
            return Optional.empty();
        }
    }

    /** Archives of earlier versions; only in a data folder, where no other server uses them. */
    private void deleteOlder() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(file.getParent(), "classes-*.jsa")) {
            for (Path archive : all) {
                if (!archive.equals(file)) {
                    Files.delete(archive);
                }
            }
        }
    }

    /** Moves a complete archive to its final name, atomically. */
    private void keep(Path making, boolean whole) {
        try {
            if (whole) {
                Files.move(making.resolve(DRAFT), file, StandardCopyOption.ATOMIC_MOVE);
                if (file.startsWith(home.root())) {
                    deleteOlder();
                }
            }
            DataFolder.delete(making);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "could not save the class-data archive, so later starts will not be faster: {0}", e);
        }
    }
}
