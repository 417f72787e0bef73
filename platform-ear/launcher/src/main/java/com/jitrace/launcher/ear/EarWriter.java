package com.jitrace.launcher.ear;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Divides the exploded application into the modules of an EAR, as the Maven module {@code ear} does, and adds packs to its web module. */
public final class EarWriter {
    private static final Pattern CHAIN = Pattern.compile("chain-ejb-.*");

    /** What the module {@code ear} has in {@code lib/}; EarIT compares the two. */
    private static final Pattern SHARED = Pattern.compile(
            "(AmazonCorrettoCryptoProvider|antlr4-runtime|bc(pkix|prov|util)|byte-buddy"
                    + "|customization-spi|flyway|hibernate|jboss-logging|jspecify|picocli|ratis|rocksdbjni|slf4j|sql)-.*");

    private EarWriter() {}

    /**
     * Replaces the target in one step, so that a server that watches its folder never reads half a file.
     *
     * @param packs their jars by their ids
     */
    public static void write(Path application, Map<String, Path> packs, Path target) {
        Path draft = target.resolveSibling("." + target.getFileName() + ".new");
        try {
            try (ZipOutputStream ear = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
                writeModules(application.toRealPath(), packs, ear);
            } catch (IOException e) {
                Files.deleteIfExists(draft);
                throw e;
            }
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new StartFailedException(
                    target + " cannot be written (" + e + "). Name a file in a folder with 250 MB free", e);
        }
    }

    private static void writeModules(Path application, Map<String, Path> packs, ZipOutputStream ear)
            throws IOException {
        // nearly all of it is jars, which are compressed already
        ear.setLevel(Deflater.NO_COMPRESSION);
        addDescriptor(ear, "META-INF/", "application.xml");
        List<Path> ofWeb = new ArrayList<>();
        for (Path file : filesOf(application)) {
            String name = file.getFileName().toString();
            boolean isLibrary = application.resolve("WEB-INF/lib").equals(file.getParent());
            if (isLibrary && CHAIN.matcher(name).matches()) {
                add(ear, "chain-ejb.jar", file);
            } else if (isLibrary && SHARED.matcher(name).matches()) {
                add(ear, "lib/" + name, file);
            } else {
                ofWeb.add(file);
            }
        }
        ear.putNextEntry(new ZipEntry("ear-web.war"));
        ZipOutputStream war = new ZipOutputStream(ear);
        war.setLevel(Deflater.NO_COMPRESSION);
        addDescriptor(war, "WEB-INF/", "glassfish-web.xml");
        for (Path file : ofWeb) {
            add(war, application.relativize(file).toString(), file);
        }
        for (Map.Entry<String, Path> pack : new TreeMap<>(packs).entrySet()) {
            add(war, "WEB-INF/lib/pack-" + pack.getKey() + ".jar", pack.getValue());
        }
        war.finish();
    }

    private static List<Path> filesOf(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void add(ZipOutputStream zip, String name, Path file) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        Files.copy(file, zip);
    }

    private static void addDescriptor(ZipOutputStream zip, String folder, String name) throws IOException {
        zip.putNextEntry(new ZipEntry(folder + name));
        try (InputStream descriptor = EarWriter.class.getResourceAsStream(name)) {
            Objects.requireNonNull(descriptor, name).transferTo(zip);
        }
    }
}
