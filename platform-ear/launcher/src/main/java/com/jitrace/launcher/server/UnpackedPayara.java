package com.jitrace.launcher.server;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Payara Micro, unpacked once beside the built application and shared by all data folders; or in the data folder, if the program's files are
 * read-only. Its path stays the same, as the JVM's class archive requires.
 */
record UnpackedPayara(Path root) {
    private static final int UNPACKS_WITHIN_SECONDS = 120;
    private static final String BOOT_JAR = "launch-micro.jar";
    private static final String METRICS_ELEMENT =
            "<microprofile-metrics-configuration></microprofile-metrics-configuration>";
    private static final String MAIN_FILE = ServerMain.class.getName().replace('.', '/') + ".class";

    /** Parts beyond the Jakarta EE platform that nothing here uses. Each would examine all beans or classes at each start, or start a service. The JWT module must stay: it enforces {@code @RolesAllowed} on the resources of packs. */
    private static final List<String> UNUSED = List.of(
            "agentic-ai-core.jar",
            "jakarta.agentic-ai-api.jar",
            "krazo-core.jar",
            "krazo-jersey.jar",
            "jersey-mvc-jsp.jar",
            "jersey-mvc-connector.jar",
            "cdi-auth-roles.jar",
            "realm-stores.jar",
            "microprofile-telemetry.jar",
            // the application serves the description that its build made; Payara's own loses required fields
            "microprofile-openapi.jar",
            "microprofile-metrics.jar",
            "healthcheck-metrics.jar",
            "web-sse.jar",
            "payara-jsr107.jar",
            "security-connector-oauth2-client.jar",
            "security-connector-oidc-client.jar",
            "jersey-mp-rest-client.jar",
            "microprofile-rest-client.jar",
            "microprofile-fault-tolerance.jar",
            "microprofile-config-extensions.jar",
            "jersey-media-json-jackson.jar",
            "jersey-entity-filtering.jar");

    static UnpackedPayara beside(Path war, Path payaraMicro, DataFolder folder) {
        String name = payaraMicro.getFileName().toString().replace(".jar", "").replace("payara-micro", "server") + "-"
                + HexFormat.of().toHexDigits(Objects.hash(UNUSED, Arrays.hashCode(mainClass())));
        Path beside = war.resolveSibling(name);
        boolean writable = Files.isWritable(Files.exists(beside) ? beside : war.resolveSibling("."));
        Path root = writable ? beside : folder.unpacked(name);
        if (!Files.exists(root)) {
            if (!writable) {
                folder.forgetUnpacked("server-*");
            }
            unpack(payaraMicro, root);
        }
        return new UnpackedPayara(root);
    }

    private static void unpack(Path payaraMicro, Path root) {
        try {
            Path made = Files.createTempDirectory(root.getParent(), "unpacking");
            Path said = made.resolve("unpacking.log");
            Process process = new ProcessBuilder(
                            java().toString(),
                            "-jar",
                            payaraMicro.toString(),
                            "--nohazelcast",
                            "--disablephonehome",
                            "--rootdir",
                            made.toString(),
                            "--outputlauncher")
                    .redirectErrorStream(true)
                    .redirectOutput(said.toFile())
                    .start();
            if (!process.waitFor(UNPACKS_WITHIN_SECONDS, TimeUnit.SECONDS) || !Files.exists(made.resolve(BOOT_JAR))) {
                process.destroyForcibly();
                throw new StartFailedException("Payara Micro could not be unpacked: see " + said);
            }
            adapt(made);
            try {
                Files.move(made, root, StandardCopyOption.ATOMIC_MOVE);
            } catch (FileSystemException e) {
                DataFolder.delete(made);
                // either another start has unpacked it meanwhile, or this is an error
                if (!Files.exists(root.resolve(BOOT_JAR))) {
                    throw e;
                }
            }
        } catch (IOException e) {
            throw new StartFailedException(
                    "Payara Micro could not be unpacked in " + root.getParent() + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailedException("stopped while starting");
        }
    }

    private static void adapt(Path server) throws IOException {
        for (String jar : UNUSED) {
            Files.delete(server.resolve("runtime").resolve(jar));
        }
        // without its module, the server would log this element as a severe fault
        Path domain = server.resolve("config/domain.xml");
        Files.writeString(domain, Files.readString(domain).replace(METRICS_ELEMENT, ""));
        try (FileSystem bootJar = FileSystems.newFileSystem(server.resolve(BOOT_JAR))) {
            Path main = bootJar.getPath(MAIN_FILE);
            Files.createDirectories(main.getParent());
            Files.write(main, mainClass());
            Path file = bootJar.getPath(JarFile.MANIFEST_NAME);
            Manifest manifest = new Manifest(new ByteArrayInputStream(Files.readAllBytes(file)));
            Attributes attributes = manifest.getMainAttributes();
            attributes.put(
                    Attributes.Name.CLASS_PATH,
                    Stream.of(attributes.getValue(Attributes.Name.CLASS_PATH).split(" "))
                            .filter(jar -> Files.exists(server.resolve(jar)))
                            .collect(Collectors.joining(" ")));
            try (OutputStream out = Files.newOutputStream(file)) {
                manifest.write(out);
            }
        }
    }

    private static byte[] mainClass() {
        try (InputStream in = ServerMain.class.getResourceAsStream("/" + MAIN_FILE)) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new StartFailedException("The launcher's own classes cannot be read: " + e.getMessage(), e);
        }
    }

    static Path java() {
        return Path.of(System.getProperty("java.home"), "bin/java");
    }

    /** Copies the configuration for one start, because the server changes it. */
    void configure(Path instance) throws IOException {
        for (String part : List.of("config", "docroot", "lib")) {
            ApplicationWorkCopy.copy(root.resolve(part), instance.resolve(part));
        }
    }

    /** The server's boot jar, whose manifest names its other jars, followed by these libraries. */
    List<Path> classPath(List<Path> libraries) {
        return Stream.concat(Stream.of(root.resolve(BOOT_JAR)), libraries.stream())
                .toList();
    }

    /** The command that starts this server: JVM options, class path and main class. */
    List<String> command(List<String> options, List<Path> classPath) throws IOException {
        Path bootJar = root.resolve(BOOT_JAR);
        List<String> command = new ArrayList<>(List.of(java().toString()));
        command.addAll(opened(bootJar));
        command.addAll(properties());
        // after the properties, so that the operator's options win
        command.addAll(options);
        command.addAll(List.of(
                "-Dfish.payara.micro.BootJar=" + bootJar.toUri(),
                "-Dfish.payara.micro.UnpackDir=" + root,
                "-cp",
                classPath.stream().map(Path::toString).collect(Collectors.joining(":")),
                ServerMain.class.getName()));
        return command;
    }

    /** The JDK packages that the server needs access to. Its manifest lists them, but only java -jar evaluates that. */
    private static List<String> opened(Path bootJar) throws IOException {
        try (JarFile jar = new JarFile(bootJar.toFile())) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            return Stream.of("Add-Opens", "Add-Exports")
                    .flatMap(name -> Arrays.stream(
                                    String.valueOf(manifest.getValue(name)).split(" "))
                            .map(part -> "--" + name.toLowerCase(Locale.ROOT) + "=" + part + "=ALL-UNNAMED"))
                    .toList();
        }
    }

    private List<String> properties() throws IOException {
        Properties boot = new Properties();
        try (var in = Files.newBufferedReader(root.resolve("config/payara-boot.properties"))) {
            boot.load(in);
        }
        // Payara would switch IPv6 off, and trust a list of authorities of its own that ends in 2015
        boot.setProperty("java.net.preferIPv4Stack", "false");
        boot.setProperty(
                "javax.net.ssl.trustStore",
                Path.of(System.getProperty("java.home"), "lib/security/cacerts").toString());
        return boot.stringPropertyNames().stream()
                .sorted()
                .map(name -> "-D" + name + "=" + boot.getProperty(name))
                .toList();
    }
}
