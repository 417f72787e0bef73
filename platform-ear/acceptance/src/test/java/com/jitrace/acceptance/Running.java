package com.jitrace.acceptance;

import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Starts the product inside the test's process, on a free port and with a folder of its own. */
public final class Running {
    /**
     * For servers that run for minutes: they need half the processor time to start, and are slower later. A busy machine must not make them give up
     * on the database.
     */
    public static final String SHORT_LIVED =
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=128m -Djitrace.public.wait.millis=60000";

    /** The JVM as in production. The examples of the demo's packs would be made beside the measurement. */
    public static final String MEASURED = "-Djitrace.demo.packs=false";

    private static final Map<String, String> DEMO = Map.of("JITRACE_DEMO", "true");

    /** Settings that a copy of the demo's data can be started with. */
    private static final List<String> NOT_IN_THE_DATA = List.of(
            "JITRACE_BACKUP_FOLDER",
            "JITRACE_MONITORING",
            "JITRACE_HEAP_MB",
            "JITRACE_JVM_OPTIONS",
            "JITRACE_PROXIES",
            "JITRACE_CHAIN_CLOSED",
            "JITRACE_DEMO_PARTS",
            "JITRACE_MAIL_SERVER",
            "JITRACE_MAIL_PER_MINUTE",
            "JITRACE_MAIL_FROM");

    private static final List<Path> HOMES = new CopyOnWriteArrayList<>();

    private Running() {}

    /** The data folders that tests of this process have made. */
    static List<Path> homes() {
        return List.copyOf(HOMES);
    }

    private static String environment(String name) {
        return System.getenv().getOrDefault(name, "");
    }

    /** Root of the checkout. */
    public static Path root() {
        return Path.of(System.getProperty("jitrace.root", "../.."))
                .toAbsolutePath()
                .normalize();
    }

    /** A new data folder with a short path below work/; it is deleted after the tests unless {@code -Djitrace.keep=true}. */
    public static Path newHome(String name) throws IOException {
        Path parent = Files.createDirectories(root().resolve("work/t"));
        Path home = Files.createTempDirectory(parent, name);
        HOMES.add(home);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(home)));
        return home;
    }

    /** Call it for a very large folder, because Failsafe gives the end of its JVM only half a minute. */
    static void remove(Path home) {
        if (Boolean.getBoolean("jitrace.keep")) {
            return;
        }
        try {
            DataFolder.delete(home);
            DataFolder.delete(BackupSchedule.defaultFolder(home));
        } catch (IOException e) {
            System.out.println(home + " could not be removed: " + e.getMessage());
        }
    }

    /**
     * Starts the platform with these settings (environment names), on a free port and by default without demo data; the caller closes it. The
     * database is the embedded one, or the one that JITRACE_DB_URL and its companions name in this process's environment.
     */
    public static RunningPlatform start(Path home, Map<String, String> settings) {
        try {
            boolean copied = copyDemo(home, settings);
            RunningPlatform platform = launch(home, settings);
            if (copied) {
                DemoTemplate.address(home, platform.url());
            }
            return platform;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fills a new folder from the template if these settings would seed the same data; returns whether it did. */
    static boolean copyDemo(Path home, Map<String, String> settings) throws IOException {
        Map<String, String> ofData = new HashMap<>(settings);
        ofData.keySet().removeAll(NOT_IN_THE_DATA);
        if (!ofData.equals(DEMO)
                || Files.exists(home.resolve("db"))
                || !environment("JITRACE_DB_URL").isEmpty()) {
            return false;
        }
        DemoTemplate.copyTo(home, empty -> launch(empty, DEMO));
        return true;
    }

    private static RunningPlatform launch(Path home, Map<String, String> settings) {
        ServerStarts.count();
        Map<String, String> all = new HashMap<>(Map.of(
                "JITRACE_ROOT",
                root().toString(),
                "JITRACE_HOME",
                home.toString(),
                "JITRACE_PORT",
                "0",
                "JITRACE_JVM_OPTIONS",
                SHORT_LIVED + " -Djitrace.demo.packs=false"));
        String war = System.getProperty("jitrace.war", "");
        if (!war.isEmpty()) {
            all.put("JITRACE_WAR", war);
        }
        all.putAll(settings);
        return RunningPlatform.start(
                LauncherSettings.from(
                        name -> all.getOrDefault(name, name.startsWith("JITRACE_DB_") ? environment(name) : "")),
                line -> System.out.println("[platform] " + line));
    }
}
