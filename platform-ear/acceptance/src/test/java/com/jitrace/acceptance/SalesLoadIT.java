package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Measures scattered sales by REST until they are final and in the verdict: singly, in requests of 100, and both again with a million sales stored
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
    private static final int TILLS = 16;

    /** So few that the JVM's compiler gets its share of the processor. */
    static final int WARM_UP_TILLS = 4;

    /** Final sales a second. */
    private record Rates(double single, double large) {}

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
                () -> Ratio.atLeast("single sales with many and few stored", many.single(), few.single(), 0.8));
    }

    private void printGoals(Rates release) {
        for (Rates rates : ours) {
            Ratio.printGoal("single sales to the release's", rates.single(), release.single(), 2);
            Ratio.printGoal("requests of 100 to the release's", rates.large(), release.large(), 3);
        }
    }

    /** The rates with few sales stored, and then with so many. */
    private List<Rates> measure(Path version, int stored) throws IOException, InterruptedException {
        MeasuredProduct.say("sales of %s", version);
        MeasuredData data = MeasuredData.of(version);
        try (MeasuredProduct product = new MeasuredProduct(data.newHome(), version)) {
            MeasuredShop shop = new MeasuredShop(data.stock());
            sold = shop.tills(product).sell(WARM_UP_TILLS, 1, WARM_UP).size();
            round("warm-up", product, shop, LARGE, BURST);
            Rates few = rates(product, shop);
            if (stored <= sold) {
                return List.of(few);
            }
            shop.fill(product, stored - sold);
            sold = stored;
            return List.of(few, rates(product, shop));
        }
    }

    private Rates rates(MeasuredProduct product, MeasuredShop shop) throws InterruptedException {
        round("warm-up", product, shop, 1, ROUND);
        return new Rates(
                round("single", product, shop, 1, ROUND), round("requests of 100", product, shop, LARGE, BURST));
    }

    /** Returns the final sales a second. */
    private double round(String name, MeasuredProduct product, MeasuredShop shop, int itemsPerRequest, Duration time)
            throws InterruptedException {
        Tills tills = shop.tills(product);
        Client distributor = Client.of(product.url(), "distributor");
        double server = product.serverSeconds();
        double database = product.databaseSeconds();
        long begun = System.nanoTime();
        List<Tills.Sale> sales = tills.sell(TILLS, itemsPerRequest, time);
        shop.awaitShown(distributor, sales.getLast());
        double seconds = (System.nanoTime() - begun) / 1e9;
        product.awaitQuiet();
        int items = sales.stream().mapToInt(Tills.Sale::items).sum();
        MeasuredProduct.say(
                "sales, %s, %,d stored: accepted %.0f/s, final %.0f/s; processor each: server %.2f ms, database %.2f ms",
                name,
                sold,
                (double) items / time.toSeconds(),
                items / seconds,
                (product.serverSeconds() - server) * 1e3 / items,
                (product.databaseSeconds() - database) * 1e3 / items);
        assertThat(distributor.text("/api/v1/submissions")).doesNotContain("REFUSED");
        sold += items;
        return items / seconds;
    }
}
