package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures scattered sales by REST until they are final and in the verdict: singly, in requests of 100, and both again with a million sales stored
 * ({@code -Djitrace.load.stored}).
 */
@Tag("benchmark")
class SalesLoadIT {
    private static final int STORED = Integer.getInteger("jitrace.load.stored", 1_000_000);
    private static final Duration ROUND = Duration.ofSeconds(Integer.getInteger("jitrace.load.closed", 15));
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 150));

    /** Large requests are accepted several times as fast as they become final. */
    private static final Duration BURST = ROUND.dividedBy(3);

    private static final int SPARE_ITEMS = 500_000;
    private static final int LARGE = 100;
    private static final int TILLS = 16;

    /** So few that the JVM's compiler gets its share of the processor. */
    static final int WARM_UP_TILLS = 4;

    private int sold;

    @Test
    void salesAsFastAsSixteenTillsAreAnswered() throws IOException, InterruptedException {
        try (MeasuredProduct product = new MeasuredProduct(Running.newHome("sales"))) {
            MeasuredShop shop = new MeasuredShop(product, STORED + SPARE_ITEMS);
            List<Tills.Sale> first = shop.tills(product).sell(WARM_UP_TILLS, 1, WARM_UP);
            sold += first.size();
            round("warm-up", product, shop, 1, ROUND);
            double single = round("single", product, shop, 1, ROUND);
            ReferenceWork.atMost("1,000 single sales", 1e6 / single, 70);
            round("warm-up", product, shop, LARGE, BURST);
            double large = round("requests of 100", product, shop, LARGE, BURST);
            Ratio.atLeast("sales in requests of 100 to single ones, a second", large, single, 3);
            if (STORED > 0) {
                while (sold < STORED) {
                    round("filling", product, shop, LARGE, ROUND);
                }
                Ratio.atLeast(
                        "requests of 100 with many and few stored",
                        round("requests of 100", product, shop, LARGE, BURST),
                        large,
                        0.55);
                round("warm-up", product, shop, 1, ROUND);
                Ratio.atLeast(
                        "single sales with many and few stored", round("single", product, shop, 1, ROUND), single, 0.8);
            }
        }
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
