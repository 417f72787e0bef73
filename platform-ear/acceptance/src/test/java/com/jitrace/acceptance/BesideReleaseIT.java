package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Question;
import com.jitrace.acceptance.load.Tills;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.Ratio;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Takes this version and a release ({@code -Djitrace.load.release}) through the same short life: the first start until the whole tour is there, a
 * second start, sales, verdicts and pages. The JVM is still compiling at the end, so {@link SalesLoadIT} and {@link VerdictLoadIT} have higher rates.
 */
@Tag("benchmark")
@EnabledIfSystemProperty(named = "jitrace.load.release", matches = ".+")
class BesideReleaseIT {
    private static final int WARM_UP_SECONDS = Integer.getInteger("jitrace.load.warm", 30);
    private static final int ROUND_SECONDS = Integer.getInteger("jitrace.load.closed", 4);
    private static final int ASKED_ITEMS = 20_000;
    private static final int SOLD_ITEMS_PER_SECOND_MAX = 1_500;
    private static final Duration MADE_WITHIN = Duration.ofMinutes(10);

    private record Figures(double tourSeconds, double startSeconds, Sales sales, Map<String, String> checks) {
        double rate(String kind) {
            return Double.parseDouble(checks.getOrDefault("most." + kind, "NaN"));
        }
    }

    /** Final sales a second. */
    private record Sales(double keyed, double plain) {}

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void nothingIsSlowerThanInTheRelease() throws IOException, InterruptedException {
        Figures ours = measure(Running.root());
        Figures release = measure(MeasuredProduct.RELEASE.orElseThrow());

        Assertions.assertAll(
                () -> Ratio.atMost(
                        "seconds until the whole tour to the release's",
                        ours.tourSeconds(),
                        release.tourSeconds(),
                        0.85,
                        0.7),
                () -> Ratio.atMost(
                        "seconds of a second start to the release's",
                        ours.startSeconds(),
                        release.startSeconds(),
                        1,
                        0.6),
                () -> Ratio.atLeast(
                        "sales with keys to the release's",
                        ours.sales().keyed(),
                        release.sales().keyed(),
                        1.4,
                        2.1),
                () -> Ratio.atLeast(
                        "sales without keys to the release's",
                        ours.sales().plain(),
                        release.sales().plain(),
                        1.1),
                () -> Ratio.atMost(
                        "sales without keys to those with",
                        ours.sales().plain(),
                        ours.sales().keyed(),
                        1.45,
                        1.15),
                () -> Ratio.atLeast(
                        "verdicts to the release's", ours.rate("verdict"), release.rate("verdict"), 0.85, 1),
                () -> Ratio.atLeast("pages to the release's", ours.rate("page"), release.rate("page"), 0.85, 1));
    }

    private static Figures measure(Path version) throws IOException, InterruptedException {
        MeasuredProduct.say("%s", version);
        Path home = Running.newHome("beside");
        double tour = firstStart(home, version);
        try (MeasuredProduct product = new MeasuredProduct(home, version, true)) {
            double start = product.startedIn().toMillis() / 1e3;
            MeasuredProduct.say("second start: %.1f s", start);
            IssuedCodes issued = new IssuedCodes(product.url());
            List<String> codes =
                    issued.inStock(ASKED_ITEMS + SOLD_ITEMS_PER_SECOND_MAX * (WARM_UP_SECONDS + 4 * ROUND_SECONDS));
            Sales sales = sell(product, new MeasuredShop(codes.subList(ASKED_ITEMS, codes.size())));
            Path questions =
                    Files.write(home.resolve("questions"), questions(issued.gtin(), codes.subList(0, ASKED_ITEMS)));
            Map<String, String> checks = VerdictLoadIT.load(
                    home, product.url(), questions, WARM_UP_SECONDS / 3, Math.max(1, ROUND_SECONDS / 2), 1);
            new TreeMap<>(checks).forEach((name, value) -> MeasuredProduct.say("%s %s", name, value));
            assertThat(checks).doesNotContainKey("fault");
            return new Figures(tour, start, sales, checks);
        }
    }

    /** As in a fresh clone, the server is not unpacked and has no archive of its classes. Returns the seconds until the whole tour is there. */
    private static double firstStart(Path home, Path version) throws IOException {
        try (DirectoryStream<Path> servers =
                Files.newDirectoryStream(version.resolve("platform-ear/micro/target"), "server-*")) {
            for (Path server : servers) {
                DataFolder.delete(server);
            }
        }
        long begun = System.nanoTime();
        try (MeasuredProduct product = new MeasuredProduct(home, version, true)) {
            await("the tour", () -> {
                String tour = text(product, "/demo/tour?lang=en");
                return tour.contains("story-passport") && !tour.contains("still being created");
            });
            double seconds = (System.nanoTime() - begun) / 1e9;
            MeasuredProduct.say(
                    "first start: ready after %.1f s, the whole tour after %.1f s",
                    product.startedIn().toMillis() / 1e3, seconds);
            await("the rest of the demo", () -> text(product, "/demo").contains("\"pack\":\"wine\""));
            await("the archive of classes", () -> !hasProcess(home, "classes"));
            return seconds;
        }
    }

    private static String text(MeasuredProduct product, String path) {
        return Web.get(product.url() + path).body();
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

    /** With keys first and last, so that the compiler's progress favours neither kind. */
    private static Sales sell(MeasuredProduct product, MeasuredShop shop) throws InterruptedException {
        Tills keyed = shop.tills(product);
        Tills plain = keyed.withoutIdempotencyKeys();
        Duration round = Duration.ofSeconds(ROUND_SECONDS);
        plain.sell(SalesLoadIT.WARM_UP_TILLS, 1, Duration.ofSeconds(WARM_UP_SECONDS / 3));
        keyed.sell(SalesLoadIT.WARM_UP_TILLS, 1, Duration.ofSeconds(2L * WARM_UP_SECONDS / 3));
        product.awaitQuiet();
        double first = shop.round("with keys", product, keyed, 1, round).perSecond();
        double second = shop.round("without keys", product, plain, 1, round).perSecond();
        double third = shop.round("without keys", product, plain, 1, round).perSecond();
        double last = shop.round("with keys", product, keyed, 1, round).perSecond();
        return new Sales((first + last) / 2, (second + third) / 2);
    }

    private static List<String> questions(String gtin, List<String> codes) {
        List<String> lines = new ArrayList<>();
        for (String code : codes) {
            lines.add(new Question(
                            Question.Kind.VERDICT, "/api/v1/items/" + gtin + "/" + code, "\"state\":\"OPEN\"", code)
                    .line());
            lines.add(new Question(Question.Kind.PAGE, "/01/" + gtin + "/21/" + code, "data-state=\"OPEN\"", code)
                    .line());
        }
        Collections.shuffle(lines, new Random(1));
        return lines;
    }
}
