package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Load;
import com.jitrace.acceptance.load.Question;
import com.jitrace.launcher.plugins.PackJar;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures verdicts under load from a separate process: first at the highest possible rate, compared with an empty resource of the same
 * application, then at a constant rate. It has ten million codes and 500 verdicts a second for half a minute (smaller with -Djitrace.load.batches,
 * .codes, .rate, .seconds, .closed).
 */
@Tag("benchmark")
class VerdictLoadIT {
    private static final int BATCHES = Integer.getInteger("jitrace.load.batches", 10);
    private static final int CODES = Integer.getInteger("jitrace.load.codes", 1_000_000);
    private static final int PER_SECOND = Integer.getInteger("jitrace.load.rate", 500);
    private static final int SECONDS = Integer.getInteger("jitrace.load.seconds", 30);
    private static final int CLOSED_SECONDS = Integer.getInteger("jitrace.load.closed", 8);
    private static final int WARM_UP_SECONDS = Integer.getInteger("jitrace.load.warm", 90);
    /** In all batches together. */
    private static final int SAMPLED = Math.min(200_000, BATCHES * CODES / 2);

    private static final long SEED = 6;

    private static final int LOADS_MINUTES_MAX = 15;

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

    @Test
    void verdictsAtAnEvenRateAndAsManyAsThisMachineGives() throws Exception {
        Path home = Running.newHome("load");
        Path plugins = Files.createDirectories(home.resolve("plugins"));
        Files.copy(
                MeasuredProduct.ROOT.resolve("customization-plugins/wine-pack/target/wine-pack.jar"),
                plugins.resolve("wine-pack.jar"));
        PackJar.of("empty", "1")
                .source("load.empty.Empty", EMPTY)
                .source("load.empty.Resource", RESOURCE)
                .extension("load.empty.Empty")
                .write(plugins.resolve("empty.jar"));
        try (MeasuredProduct platform = new MeasuredProduct(home)) {
            Path questions = home.resolve("questions");
            Files.write(
                    questions,
                    questions(platform.url()).stream().map(Question::line).toList());
            Map<String, String> measured = load(home, platform.url(), questions);
            print(measured);
            assertThat(measured).doesNotContainKey("fault");
            measured.forEach((name, value) -> {
                if (name.endsWith(".faults")) {
                    assertThat(value).as(name).isEqualTo("0");
                }
            });
            assertThat(measured.get("even.answers")).isEqualTo(String.valueOf(PER_SECOND * SECONDS));

            judge(measured);
        }
    }

    private static void judge(Map<String, String> measured) {
        double empty = number(measured, "most.empty");
        Ratio.atLeast("verdicts to empty answers, a second", number(measured, "most.verdict"), empty, 0.15);
        Ratio.atLeast("pages to empty answers, a second", number(measured, "most.page"), empty, 0.10);
        ReferenceWork.atMost("p99 of verdicts at the even rate", number(measured, "even.p99"), 12);
    }

    private static List<Question> questions(String url) throws IOException {
        IssuedCodes issued = new IssuedCodes(url);
        issued.licence((long) BATCHES * CODES);
        List<Question> questions =
                new ArrayList<>(List.of(new Question(Question.Kind.EMPTY, "/api/v1/empty", "empty", "")));
        long begun = System.nanoTime();
        for (int i = 0; i < BATCHES; i++) {
            questions.addAll(issued.batch(CODES, SAMPLED / BATCHES, SEED + i));
            System.out.printf(
                    "benchmark: verdicts: %,d codes issued, half of each batch moved, %,d drawn; %d s%n",
                    (i + 1L) * CODES, questions.size() / 2, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun));
        }
        // a consumer who checks an unreleased item raises an alert, which is not the everyday case
        questions.removeIf(
                one -> one.kind() == Question.Kind.PAGE && one.expected().contains("NOT_RELEASED"));
        // neighbours in the file belong to the same batch, unlike real requests
        Collections.shuffle(questions, new Random(SEED));
        return questions;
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
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classes.toString(),
                        Load.class.getName(),
                        String.valueOf(URI.create(url).getPort()),
                        questions.toString(),
                        String.valueOf(PER_SECOND),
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

    private static void print(Map<String, String> measured) {
        measured.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> System.out.println("verdict load " + entry.getKey() + " " + entry.getValue()));

        System.out.printf(
                "benchmark: verdicts: %,d issued codes, %d verdicts/s for %d s: p50 %s, p90 %s, p99 %s, max %s ms%n",
                (long) BATCHES * CODES,
                PER_SECOND,
                SECONDS,
                measured.get("even.p50"),
                measured.get("even.p90"),
                measured.get("even.p99"),
                measured.get("even.max"));
        System.out.printf(
                "benchmark: verdicts: processor time an answer at that rate: server %s ms, database %s ms, load %s ms; load average %s%n",
                measured.get("even.cpu.server"),
                measured.get("even.cpu.database"),
                measured.get("even.cpu.load"),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        for (String kind : List.of("verdict", "page", "empty")) {
            MeasuredProduct.say(
                    "verdicts: processor time at the most, %s: server %.2f ms, database %.2f ms",
                    kind,
                    number(measured, "most." + kind + ".cpu.server"),
                    number(measured, "most." + kind + ".cpu.database"));
        }
        System.out.printf(
                "benchmark: verdicts: the most per second: %s verdicts, %s pages, %s of an empty resource; ratio %.2f and %.2f%n",
                measured.get("most.verdict"),
                measured.get("most.page"),
                measured.get("most.empty"),
                number(measured, "most.verdict") / number(measured, "most.empty"),
                number(measured, "most.page") / number(measured, "most.empty"));
    }

    private static double number(Map<String, String> measured, String name) {
        return Double.parseDouble(measured.getOrDefault(name, "0"));
    }
}
