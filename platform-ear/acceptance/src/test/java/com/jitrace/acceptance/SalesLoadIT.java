package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures scattered sales with idempotency keys by REST until they are final and in the verdict: singly, in requests of 100, and both again with a million sales stored
 * ({@code -Djitrace.load.stored}). On two web nodes it measures the longest pause.
 */
@Tag("benchmark")
class SalesLoadIT {

    private static final Duration ROUND = Duration.ofSeconds(Integer.getInteger("jitrace.load.closed", 15));
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 150));

    /** Large requests are accepted several times as fast as they become final. */
    private static final Duration BURST = ROUND.dividedBy(3);

    private static final int LARGE = 100;
    private static final int ROUNDS_ON_TWO_NODES = Integer.getInteger("jitrace.load.rounds", 20);
    private static final int PAUSE_MILLIS_MAX = 5_000;

    /** So few that the JVM's compiler gets its share of the processor. */
    static final int WARM_UP_TILLS = 4;

    /**
     * Final sales a second.
     *
     * @param costOfKeys the processor time of a single sale with an idempotency key, to that of one without
     */
    private record Rates(double single, double large, double costOfKeys) {}

    private record DiskUse(long databaseMegabytes, long chainMegabytes) {
        static DiskUse of(MeasuredProduct product) throws IOException, InterruptedException {
            product.awaitQuiet();
            return new DiskUse(product.databaseMegabytes(), product.chainMegabytes());
        }

        void printGrowth(MeasuredProduct product, String what, int sales) throws IOException, InterruptedException {
            DiskUse now = of(product);
            MeasuredProduct.say(
                    "disk for each of %,d %s: database %.2f KB, chain %.2f KB",
                    sales,
                    what,
                    (now.databaseMegabytes - databaseMegabytes) * 1024.0 / sales,
                    (now.chainMegabytes - chainMegabytes) * 1024.0 / sales);
        }
    }

    private List<Rates> ours = List.of();
    private int sold;

    private void measure() throws IOException, InterruptedException {
        ours = measure(Running.root(), MeasuredData.STORED_SALES);
        if (MeasuredProduct.RELEASE.isPresent()) {
            // without stored sales, which is in its favour
            printGoals(measure(MeasuredProduct.RELEASE.get(), 0).getFirst());
        }
    }

    @Test
    void salesAreAsFastAsTheManualSays() throws IOException, InterruptedException {
        measure();
        Rates few = ours.getFirst();
        Rates many = ours.getLast();
        Assertions.assertAll(
                () -> ReferenceWork.atMost("1,000 single sales", 1e6 / few.single(), 45),
                () -> Ratio.atLeast("sales in requests of 100 to single ones, a second", few.large(), few.single(), 5),
                () -> Ratio.atLeast("requests of 100 with many and few stored", many.large(), few.large(), 0.6),
                () -> Ratio.atLeast("single sales with many and few stored", many.single(), few.single(), 0.8),
                () -> Ratio.atMost(
                        "a sale with a key to one without, processor time", many.costOfKeys(), 1, 1.5, 1.15));
    }

    /** The nodes take turns in beginning a round, so each of them gets the lease for sending. */
    @Test
    void salesOnTwoWebNodesNeverStall() throws IOException, InterruptedException {
        MeasuredData data = MeasuredData.of(Running.root());
        Path firstHome = data.newHome();
        Path secondHome = Running.newHome("second");
        WebNodes.join(secondHome, List.of(firstHome));
        try (MeasuredProduct first = new MeasuredProduct(firstHome);
                LauncherProcess second = secondNode(secondHome, first);
                FinalityWatch finality = new FinalityWatch(Client.of(first.url(), "distributor"))) {
            MeasuredShop shop = new MeasuredShop(data.stock());
            List<Integer> ports = List.of(
                    URI.create(first.url()).getPort(), URI.create(second.url()).getPort());
            shop.tills(first).at(ports, finality).sell(WARM_UP_TILLS, 1, ROUND);
            MeasuredProduct.say("warm-up on two web nodes: final after at most %d ms", finality.longestMillis("start"));
            List<Long> pauses = new ArrayList<>();
            for (int number = 1; number <= ROUNDS_ON_TWO_NODES; number++) {
                String name = "round " + number + " on two web nodes";
                finality.begin(name);
                Tills tills = shop.tills(first).at(number % 2 == 0 ? ports : ports.reversed(), finality);
                tills.sellOnce(1);
                shop.round(name, first, tills, 1, ROUND);
                pauses.add(finality.longestMillis(name));
                MeasuredProduct.say("%s: final after at most %d ms", name, pauses.getLast());
            }
            assertThat(pauses)
                    .as("the longest time of a sale in each round")
                    .allMatch(millis -> millis < PAUSE_MILLIS_MAX);
        } finally {
            WebNodes.printLongWaits(firstHome, secondHome);
        }
    }

    private static LauncherProcess secondNode(Path home, MeasuredProduct first) throws IOException {
        Map<String, String> settings = new HashMap<>(WebNodes.sharing(first.home()));
        settings.putAll(Map.of("JITRACE_JVM_OPTIONS", "", "JITRACE_BASE_URL", first.url()));
        return LauncherProcess.start(home, settings).ready();
    }

    private void printGoals(Rates release) {
        for (Rates rates : ours) {
            Ratio.printGoal("single sales to the release's", rates.single(), release.single(), 2.1);
            Ratio.printGoal("requests of 100 to the release's", rates.large(), release.large(), 3);
        }
    }

    /** The rates with few sales stored, and then with so many. */
    private List<Rates> measure(Path version, int stored) throws IOException, InterruptedException {
        MeasuredProduct.say("sales of %s", version);
        MeasuredData data = MeasuredData.of(version);
        try (MeasuredProduct product = new MeasuredProduct(data.newHome(), version)) {
            MeasuredShop shop = new MeasuredShop(data.stock());
            DiskUse beforeSales = DiskUse.of(product);
            sold = shop.tills(product).sell(WARM_UP_TILLS, 1, WARM_UP).size();
            beforeSales.printGrowth(product, "single sales", sold);
            round("warm-up", product, shop, LARGE, BURST);
            Rates few = rates(product, shop);
            if (stored <= sold) {
                return List.of(few);
            }
            DiskUse beforeFill = DiskUse.of(product);
            shop.fill(product, stored - sold);
            beforeFill.printGrowth(product, "sales in large requests", stored - sold);
            sold = stored;
            return List.of(few, rates(product, shop));
        }
    }

    private Rates rates(MeasuredProduct product, MeasuredShop shop) throws InterruptedException {
        round("warm-up", product, shop, 1, ROUND);
        MeasuredShop.Round keyed = round("single", product, shop, shop.tills(product), 1, ROUND);
        MeasuredShop.Round plain =
                round("single without keys", product, shop, shop.tills(product).withoutIdempotencyKeys(), 1, ROUND);
        return new Rates(
                keyed.perSecond(),
                round("requests of 100", product, shop, LARGE, BURST),
                keyed.processorMillis() / plain.processorMillis());
    }

    /** Returns the final sales a second. */
    private double round(String name, MeasuredProduct product, MeasuredShop shop, int itemsPerRequest, Duration time)
            throws InterruptedException {
        return round(name, product, shop, shop.tills(product), itemsPerRequest, time)
                .perSecond();
    }

    private MeasuredShop.Round round(
            String name, MeasuredProduct product, MeasuredShop shop, Tills tills, int itemsPerRequest, Duration time)
            throws InterruptedException {
        MeasuredShop.Round round = shop.round(
                name + String.format(Locale.ROOT, ", %,d stored", sold), product, tills, itemsPerRequest, time);
        sold += round.items();
        return round;
    }
}
