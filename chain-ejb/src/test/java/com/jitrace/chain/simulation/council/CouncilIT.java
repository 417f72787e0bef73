package com.jitrace.chain.simulation.council;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.simulation.PlantedBug;
import com.jitrace.chain.simulation.Promise;
import com.jitrace.chain.simulation.Seeds;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs chains with several validators: many with a replacement of the signatures, some with real ones, and each planted bug.
 * {@code -Dcouncil.seed=} repeats a single run, {@code -Dcouncil.told=true} prints its events. {@code -Dcouncil.bugs=} chooses planted
 * bugs by a pattern of their names, and {@code -Dcouncil.hunt=} the number of seeds for each.
 */
@Tag("deep-chain")
@Tag("computing")
class CouncilIT {
    private static final long LIVES = TestSize.of("council.lives", 10_000, 400);
    private static final long REAL_LIVES = TestSize.of("council.real", 200, 20);
    private static final String SEEDS_MAX = System.getProperty("council.hunt", "2000");
    private static final Pattern RED = Pattern.compile("RED seed ([0-9]+): .*BrokenPromise: (C[0-9]+) .*");

    @TempDir
    Path folder;

    @Test
    void everyPromiseHoldsInEveryLifeWithRealSignatures() throws InterruptedException {
        Optional<Long> one = Optional.ofNullable(Long.getLong("council.seed"));
        Tally tally = new Tally();
        long begun = System.nanoTime();
        Optional<Seeds.Red> red =
                Council.liveAll(one.orElse(TestSeed.or(0)), one.isPresent() ? 1 : REAL_LIVES, 2, tally);
        System.out.println(
                "council, real signatures: " + tally + "; " + (System.nanoTime() - begun) / 1_000_000_000 + " s");
        red.ifPresent(r -> r.why().printStackTrace(System.out));
        assertThat(red)
                .as("live it again with .ci/test -pl chain-ejb -am -Dit.test=CouncilIT -Dcouncil.seed=")
                .isEmpty();
    }

    @Test
    void everyPromiseHoldsInManyLives() throws Exception {
        Path stub = stub();
        Path output = folder.resolve("output");
        int code = child(stub.toString(), output, TestSeed.or(0), String.valueOf(LIVES), "2", 4);
        String said = Files.readString(output, StandardCharsets.UTF_8);
        System.out.println("council: " + said.strip());
        assertThat(code).as(said).isZero();
        assertThat(said).startsWith(LIVES + " lives");
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES) // it has no small size
    void everyPlantedBugIsCaughtByThePromiseItBreaks() throws Exception {
        Path stub = stub();
        List<PlantedBug> bugs = TestSize.eachNthInTheMiddleSize(4, CouncilBugs.all());
        ExecutorService two = Executors.newFixedThreadPool(2);
        List<String> missed = new ArrayList<>();
        try {
            List<Future<Optional<String>>> hunts = new ArrayList<>();
            for (PlantedBug bug : bugs) {
                if (Pattern.compile(System.getProperty("council.bugs", ""))
                        .matcher(bug.name())
                        .find()) {
                    hunts.add(two.submit(() -> missed(bug, stub)));
                }
            }
            for (Future<Optional<String>> hunt : hunts) {
                result(hunt).ifPresent(missed::add);
            }
        } finally {
            two.shutdownNow();
        }
        System.out.println("planted bugs, several validators: " + bugs.size() + ", missed: " + missed.size());
        assertThat(missed).isEmpty();
        assertThat(CouncilBugs.all()).hasSizeGreaterThanOrEqualTo(20);
    }

    private static Optional<String> result(Future<Optional<String>> hunt) throws InterruptedException {
        try {
            return hunt.get();
        } catch (ExecutionException e) {
            return Optional.of(String.valueOf(e.getCause()));
        }
    }

    private Path stub() throws IOException {
        Path stub = Files.createTempDirectory(folder, "stub");
        for (PlantedBug part : CouncilBugs.stub()) {
            part.compile(stub, classPath());
        }
        return stub;
    }

    private static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    /** @param compilers 1 for a short run, which ends before the JVM's second compiler would pay; else 4 */
    private static int child(String before, Path output, long firstSeed, String lives, String threads, int compilers)
            throws IOException, InterruptedException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx600m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=" + compilers,
                        "-cp",
                        before + File.pathSeparator + classPath(),
                        Council.class.getName(),
                        String.valueOf(firstSeed),
                        lives,
                        threads)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
    }

    /** The output of the simulation, if it did not report one of the bug's guarantees. */
    private Optional<String> missed(PlantedBug bug, Path stub) throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(folder, "bug");
        bug.compile(own, classPath());
        Path output = own.resolve("output");
        int code = child(own + File.pathSeparator + stub, output, 0, SEEDS_MAX, "1", 1);
        String said = Files.readString(output, StandardCharsets.UTF_8);
        Matcher red = RED.matcher(said);
        boolean caught = code == 1 && red.find() && bug.promises().contains(Promise.valueOf(red.group(2)));
        if (caught) {
            System.out.println("  caught at seed " + red.group(1) + " by " + red.group(2) + ": " + bug.name());
        }
        return caught ? Optional.empty() : Optional.of(bug.name() + ", exit code " + code + ": " + said);
    }
}
