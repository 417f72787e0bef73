package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** One of the two versions that {@link BesideReleaseIT} compares: a built checkout with its demo, and the seconds until its first tour was there. */
record ComparedVersion(Path root, Path home, double tourSeconds) {
    private static final Duration MADE_WITHIN = Duration.ofMinutes(10);

    /** As in a fresh clone, the server is not unpacked and has no archive of its classes. */
    static ComparedVersion afterFirstStart(Path root) throws IOException {
        try (DirectoryStream<Path> servers =
                Files.newDirectoryStream(root.resolve("platform-ear/micro/target"), "server-*")) {
            for (Path server : servers) {
                DataFolder.delete(server);
            }
        }
        Path home = Running.newHome("beside");
        long begun = System.nanoTime();
        try (MeasuredProduct product = new MeasuredProduct(home, root, true)) {
            await("the tour", () -> {
                String tour = Web.get(product.url() + "/demo/tour?lang=en").body();
                return tour.contains("story-passport") && !tour.contains("still being created");
            });
            double seconds = (System.nanoTime() - begun) / 1e9;
            MeasuredProduct.say(
                    "first start of %s: ready after %.1f s, the whole tour after %.1f s",
                    root, product.startedIn().toMillis() / 1e3, seconds);
            await(
                    "the rest of the demo",
                    () -> Web.get(product.url() + "/demo").body().contains("\"pack\":\"wine\""));
            await("the archive of classes", () -> !hasProcess(home, "classes"));
            return new ComparedVersion(root, home, seconds);
        }
    }

    private static void await(String what, BooleanSupplier made) {
        assertThat(DeadlinePoller.await(MADE_WITHIN, made)).as(what).isTrue();
    }

    private static boolean hasProcess(Path home, String name) {
        try {
            return LauncherProcess.processes(home).containsKey(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    double secondsOfLaterStart() throws IOException {
        try (MeasuredProduct product = start()) {
            double seconds = product.startedIn().toMillis() / 1e3;
            MeasuredProduct.say("later start of %s: %.1f s", root, seconds);
            return seconds;
        }
    }

    MeasuredProduct start() throws IOException {
        return new MeasuredProduct(home, root, true);
    }
}
