package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.launcher.cli.CommandLine;
import com.jitrace.launcher.settings.ProgramFileLocations;
import com.jitrace.rules.OutsideData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** The EAR that {@code bin/jitrace ear} writes from the built application and a plugin folder. */
final class WrittenEar {
    private static final String RELEASED_PACK = "released/a257c130/battery-pack.jar";

    private WrittenEar() {}

    /** Its battery pack is that of the last release; without the outside data, it is today's. */
    static Path withBatteryPackFromFolder(Path place) throws IOException, InterruptedException {
        Path packs = Running.root().resolve(ProgramFileLocations.CHECKOUT.packs());
        Files.createSymbolicLink(place.resolve("packs"), packs);
        Files.createSymbolicLink(
                place.resolve("app"), Running.root().resolve(ProgramFileLocations.CHECKOUT.application()));
        Path released = OutsideData.path(RELEASED_PACK);
        Path battery = Files.exists(released) ? released : packs.resolve("battery-pack.jar");
        Files.copy(battery, Files.createDirectories(place.resolve("plugins")).resolve("battery.jar"));
        Path ear = place.resolve("jitrace.ear");

        assertThat(command(place, ear, false, 1)).contains("pack refused   battery.jar", "No EAR was written");
        assertThat(ear).doesNotExist();
        String said = command(place, ear, true, 0);
        assertThat(said).contains("pack accepted  battery.jar: battery", "the shipped pack battery is left out");
        System.out.println("ear: the plugin folder has " + battery);

        Set<String> expected = jars(Running.root().resolve("platform-ear/ear/target/jitrace.ear"));
        assertThat(expected.remove("web " + hash(packs.resolve("battery-pack.jar"))))
                .isTrue();
        expected.add("web " + hash(battery));
        assertThat(jars(ear))
                .as("the jars of the EAR that Maven builds, but for that pack")
                .containsExactlyInAnyOrderElementsOf(expected);
        return ear;
    }

    private static String command(Path root, Path ear, boolean unsigned, int exitCode)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-Djitrace.root=" + root,
                        "-cp",
                        System.getProperty("java.class.path"),
                        CommandLine.class.getName(),
                        "ear",
                        ear.toString())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of("JITRACE_PLUGINS", "plugins", "JITRACE_PLUGINS_UNSIGNED", Boolean.toString(unsigned)));
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
        return said;
    }

    /** The place and hash of each jar. One that the web module repeats counts only in {@code lib}. */
    private static Set<String> jars(Path ear) throws IOException {
        Set<String> jars = new TreeSet<>();
        Set<String> ofWeb = new TreeSet<>();
        try (ZipFile zip = new ZipFile(ear.toFile());
                ZipInputStream war = new ZipInputStream(zip.getInputStream(zip.getEntry("ear-web.war")))) {
            for (ZipEntry jar : zip.stream()
                    .filter(entry -> entry.getName().endsWith(".jar"))
                    .toList()) {
                // Maven packs the chain's module anew
                jars.add(jar.getName().startsWith("lib/") ? "lib " + hash(zip.getInputStream(jar)) : jar.getName());
            }
            for (ZipEntry entry = war.getNextEntry(); entry != null; entry = war.getNextEntry()) {
                if (entry.getName().endsWith(".jar")) {
                    ofWeb.add(hash(war));
                }
            }
        }
        ofWeb.stream().filter(hash -> !jars.contains("lib " + hash)).forEach(hash -> jars.add("web " + hash));
        return jars;
    }

    private static String hash(Path file) throws IOException {
        return Hash.over(Files.readAllBytes(file)).hex();
    }

    private static String hash(InputStream content) throws IOException {
        return Hash.over(content.readAllBytes()).hex();
    }
}
