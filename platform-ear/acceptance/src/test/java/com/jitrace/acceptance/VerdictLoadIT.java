package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Load;
import com.jitrace.launcher.plugins.PackJar;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures verdicts under load from a separate process: first at the highest possible rate, compared with an empty resource of the same
 * application, then evenly at half that rate.
 */
@Tag("benchmark")
class VerdictLoadIT {

    private static final int SECONDS = Integer.getInteger("jitrace.load.seconds", 30);
    private static final int CLOSED_SECONDS = Integer.getInteger("jitrace.load.closed", 8);
    private static final int WARM_UP_SECONDS = Integer.getInteger("jitrace.load.warm", 90);

    private static final int LOADS_MINUTES_MAX = 15;
    private static final double SHARE_GOAL = 0.5;

    /** An empty resource in the same application, installed as an industry pack. */
    private static final String EMPTY = """
            package load.empty;
            import com.jitrace.spi.IndustryPack;
            import jakarta.enterprise.event.Observes;
            import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
            import jakarta.enterprise.inject.spi.Extension;
            import jakarta.inject.Singleton;
            public class Empty implements Extension {
                void register(@Observes AfterBeanDiscovery discovered) {
                    discovered.<IndustryPack>addBean().id("load.empty").beanClass(Pack.class)
                            .types(IndustryPack.class, Pack.class, Object.class).scope(Singleton.class)
                            .createWith(context -> new Pack());
                }
                public static final class Pack implements IndustryPack {
                    @Override public String id() { return "empty"; }
                    @Override public String version() { return "1"; }
                    @Override public String name() { return "Empty resource"; }
                }
            }
            """;

    private static final String RESOURCE = """
            package load.empty;
            @jakarta.ws.rs.Path("empty")
            public class Resource {
                @jakarta.ws.rs.GET @jakarta.ws.rs.Produces("text/plain") public String nothing() { return "empty"; }
            }
            """;

    private static Map<String, String> ours;

    @BeforeAll
    static void measure() throws IOException, InterruptedException {
        ours = measure(Running.root());
        if (MeasuredProduct.RELEASE.isPresent()) {
            measure(MeasuredProduct.RELEASE.get());
        }
    }

    @Test
    void verdictsAndPagesAreAsFastAsTheManualSays() {
        Assertions.assertAll(
                () -> rateAtLeast("verdict", 0.22),
                () -> rateAtLeast("page", 0.19),
                () -> p99AtMost("verdict"),
                () -> p99AtMost("page"));
    }

    private static void rateAtLeast(String kind, double shareMin) {
        Ratio.atLeast(
                kind + "s to empty answers, a second",
                number("most." + kind),
                number("most.empty"),
                shareMin,
                SHARE_GOAL);
    }

    private static void p99AtMost(String kind) {
        ReferenceWork.atMost("p99 of " + kind + "s at half their rate", number("even." + kind + ".p99"), 0.5);
    }

    private static Map<String, String> measure(Path version) throws IOException, InterruptedException {
        MeasuredProduct.say("verdicts of %s", version);
        MeasuredData data = MeasuredData.of(version);
        Path home = data.newHome();
        installPacks(home, version);
        try (MeasuredProduct product = new MeasuredProduct(home, version)) {
            MeasuredProduct.say("a later start: %.1f s", product.startedIn().toMillis() / 1e3);
            Map<String, String> measured = load(home, product.url(), data.questions());
            new TreeMap<>(measured).forEach((name, value) -> MeasuredProduct.say("%s %s", name, value));
            assertThat(measured).doesNotContainKey("fault");
            return measured;
        }
    }

    private static void installPacks(Path home, Path version) throws IOException {
        Path plugins = Files.createDirectories(home.resolve("plugins"));
        Files.copy(
                version.resolve("customization-plugins/wine-pack/target/wine-pack.jar"),
                plugins.resolve("wine-pack.jar"),
                StandardCopyOption.REPLACE_EXISTING);
        PackJar.of("empty", "1")
                .source("load.empty.Empty", EMPTY)
                .source("load.empty.Resource", RESOURCE)
                .extension("load.empty.Empty")
                .write(plugins.resolve("empty.jar"));
    }

    /** Runs the load in a process of its own; returns its output by name. */
    private static Map<String, String> load(Path home, String url, Path questions)
            throws IOException, InterruptedException {
        Map<String, Long> processes = LauncherProcess.processes(home);
        Path classes = Path.of(URI.create(
                String.valueOf(Load.class.getProtectionDomain().getCodeSource().getLocation())));
        Path said = home.resolve("load.out");
        Process load = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classes.toString(),
                        Load.class.getName(),
                        String.valueOf(URI.create(url).getPort()),
                        questions.toString(),
                        String.valueOf(SECONDS),
                        String.valueOf(CLOSED_SECONDS),
                        String.valueOf(processes.get("micro")),
                        String.valueOf(processes.get("mariadbd")),
                        String.valueOf(WARM_UP_SECONDS))
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        if (!load.waitFor(LOADS_MINUTES_MAX, TimeUnit.MINUTES)) {
            load.destroyForcibly();
        }
        assertThat(load.waitFor()).as(Files.readString(said)).isZero();
        return Files.readAllLines(said).stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, other) -> first));
    }

    private static double number(String name) {
        return Double.parseDouble(ours.getOrDefault(name, "NaN"));
    }
}
