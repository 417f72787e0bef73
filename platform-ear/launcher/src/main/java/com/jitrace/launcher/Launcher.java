package com.jitrace.launcher;

import com.jitrace.launcher.development.LiveReload;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The main class behind {@code ./mvnw -Prun verify}, and the command {@code start} of the archive: starts the platform, waits for Ctrl-C or for the end of one of its processes, and stops
 * everything in order.
 */
public final class Launcher {
    private static final int FAILED = 1;
    private static final boolean DEVELOPMENT = Boolean.getBoolean("jitrace.dev");
    private static volatile boolean started;
    private static volatile boolean stopping;

    private Launcher() {}

    public static void main(String[] arguments) {
        System.exit(run(LauncherSettings::read, FAILED));
    }

    /**
     * Runs the platform in the foreground. Returns the exit code when it has failed or when one of its processes has ended.
     *
     * @param lastingRefusal the exit code for a refusal that another start would not mend
     */
    public static int run(Supplier<LauncherSettings> given, int lastingRefusal) {
        long begun = System.nanoTime();
        RunningPlatform platform;
        Optional<LiveReload> reload;
        if (DEVELOPMENT) {
            // A server that is restarted often profits more from quick compilation than from optimised code.
            System.setProperty(
                    "jitrace.jvm.options", System.getProperty("jitrace.jvm.options", "-XX:TieredStopAtLevel=1"));
        }
        try {
            LauncherSettings settings = given.get();
            platform = RunningPlatform.prepare(settings, Launcher::say);
            reload = liveReload(settings);
        } catch (StartFailedException e) {
            return refused(e, lastingRefusal);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(platform), "stop"));
        try {
            platform.start();
            started = true;
            sayReady(platform, Duration.ofNanos(System.nanoTime() - begun));
            if (platform.showsDemo()) {
                sayTour(platform);
            }
            platform.server().archiveClasses();
            if (reload.isPresent()) {
                watch(reload.get(), platform);
            }
            String death = platform.death().join();
            if (!platform.closed()) {
                say(death);
            }
        } catch (StartFailedException e) {
            if (!stopping) {
                return refused(e, lastingRefusal);
            }
        }
        return FAILED;
    }

    private static void sayReady(RunningPlatform platform, Duration after) {
        say("ready after " + after.toMillis() / 1000.0 + " s");
        say("");
        say("  " + platform.publicUrl() + "/           public pages");
        say("  " + platform.publicUrl() + "/console/   sign in");
        platform.links().ifPresent(file -> say("  operators who have not signed in yet find their links in " + file));
        if (platform.links().isPresent()) {
            say("  no brand yet? In the archive, bin/jitrace first-brand admits your own");
        }
        say("");
        say("Ctrl-C stops it; everything is kept in " + platform.home());
    }

    /** Its address is printed only when it has all its stories, so that a newcomer does not find it empty. */
    private static void sayTour(RunningPlatform platform) {
        CompletableFuture<String> death = platform.death();
        boolean whole = DemoProgressWatcher.in(platform.home()).await(() -> !death.isDone(), Launcher::say);
        if (death.isDone() || platform.closed()) {
            return;
        }
        if (!whole) {
            say("the demo is not complete; the next start goes on with it (log: "
                    + platform.server().process().logFile() + ")");
        }
        say("");
        say("  " + platform.publicUrl() + "/demo       a tour of the demo: start here");
    }

    /** For development: {@code ./mvnw -Prun verify -Djitrace.dev=true} applies changed sources to the running application. */
    private static Optional<LiveReload> liveReload(LauncherSettings settings) {
        if (!DEVELOPMENT) {
            return Optional.empty();
        }
        try {
            return Optional.of(LiveReload.prepare(
                    Path.of(System.getProperty("jitrace.root", ".")),
                    settings.application().war(),
                    Launcher::say));
        } catch (IOException e) {
            throw new StartFailedException("The sources cannot be watched: " + e.getMessage(), e);
        }
    }

    private static void watch(LiveReload reload, RunningPlatform platform) {
        try {
            reload.watch(
                    () -> platform.server().application(),
                    platform.server().bootJar(),
                    () -> startServerAgain(platform),
                    platform::closed);
        } catch (IOException e) {
            say("the sources are not watched any more: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** If the application does not start with the changed classes, prints the reason; the next change leads to a new attempt. */
    private static void startServerAgain(RunningPlatform platform) {
        long begun = System.nanoTime();
        try {
            platform.startServerAgain();
            say("server started again in "
                    + Duration.ofNanos(System.nanoTime() - begun).toMillis() / 1000.0 + " s");
        } catch (StartFailedException e) {
            say(String.valueOf(e.getMessage()));
        }
    }

    private static void stop(RunningPlatform platform) {
        stopping = true;
        platform.close();
        if (started) {
            say("stopped");
        }
    }

    private static int refused(StartFailedException e, int lastingRefusal) {
        System.err.println("JiTrace cannot start: " + e.getMessage());
        System.err.flush();
        return e.isLasting() ? lastingRefusal : FAILED;
    }

    @SuppressWarnings("SystemOut") // a program for the terminal
    private static void say(String line) {
        System.out.println(line.isEmpty() ? "" : "[jitrace] " + line);
        System.out.flush();
    }
}
