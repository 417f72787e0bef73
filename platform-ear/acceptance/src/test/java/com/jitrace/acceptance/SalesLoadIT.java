package com.jitrace.acceptance;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Measures scattered sales with idempotency keys by REST until they are final and in the verdict: singly, in requests of 100, and both again with a million sales stored
 * ({@code -Djitrace.load.stored}).
 */
@Tag("benchmark")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SalesLoadIT {

    private static final Duration ROUND = Duration.ofSeconds(Integer.getInteger("jitrace.load.closed", 15));
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 150));

    /** Large requests are accepted several times as fast as they become final. */
    private static final Duration BURST = ROUND.dividedBy(3);

    private static final int LARGE = 100;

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

    @BeforeAll
    void measure() throws IOException, InterruptedException {
        ours = measure(Running.root(), MeasuredData.STORED_SALES);
        if (MeasuredProduct.RELEASE.isPresent()) {
            // without stored sales, which is in its favour
            printGoals(measure(MeasuredProduct.RELEASE.get(), 0).getFirst());
        }
    }

    @Test
    void salesAreAsFastAsTheManualSays() {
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
