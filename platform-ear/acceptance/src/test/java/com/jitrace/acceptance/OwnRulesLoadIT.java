package com.jitrace.acceptance;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.Ratio;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures single sales by REST with 100 own rules that are all asked at a sale, in turns with sales without rules. */
@Tag("benchmark")
class OwnRulesLoadIT {
    private static final Duration ROUND = Duration.ofSeconds(Integer.getInteger("jitrace.load.closed", 15));
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 150));
    private static final Duration APPLIED_WITHIN = Duration.ofMinutes(5);
    private static final int TURNS = Integer.getInteger("jitrace.load.turns", 2);
    private static final int TILLS = 16;
    private static final int STOCK = 100_000;
    private static final String FILE = """
            {"format":1,"fields":[{"id":"limit","of":"product","type":"number","label":"Limit"}],
            "steps":[{"id":"test","label":"Test","fields":[{"id":"bar","type":"number","label":"Pressure","min":1}]}],"rules":[%s]}""";
    /** All its rows are read, and it does not fire. */
    private static final String RULE = """
            {"id":"rule-%d","at":["ship","sell"],"when":[["step.back","is","no"],["item.status","is","released"],["product.limit","empty"]],
             "require":[["last.test.passed","is","yes"],["last.test.bar","at-least",%<d]],"effect":"stop","text":"Not tested."}""";

    @Test
    void aHundredRulesCostASaleLittle() throws IOException, InterruptedException {
        String rules =
                FILE.formatted(IntStream.range(0, 100).mapToObj(RULE::formatted).collect(Collectors.joining(",")));
        String none = FILE.formatted("");
        try (MeasuredProduct product = new MeasuredProduct(Running.newHome("rules"))) {
            Client brand = Client.of(product.url(), "brand-admin");
            publish(brand, none);
            MeasuredShop shop = new MeasuredShop(new IssuedCodes(product.url())
                    .inStock(
                            STOCK,
                            ranges -> IssuedCodes.recordAll(
                                    brand,
                                    "steps",
                                    ranges,
                                    ",\"step\":\"x.test\",\"attributes\":{\"x.bar\":\"100\"}}")));
            publish(brand, rules);
            shop.tills(product).sell(SalesLoadIT.WARM_UP_TILLS, 1, WARM_UP);
            double with = 0;
            double without = 0;
            for (int turn = 0; turn < TURNS; turn++) {
                with += millisForASale("100 rules", product, shop);
                publish(brand, none);
                without += millisForASale("no rules", product, shop);
                publish(brand, rules);
            }
            Ratio.atMost("a sale with 100 rules to one without, processor time", with, without, 2.1, 1.3);
        }
    }

    private static void publish(Client brand, String file) {
        brand.done("/api/v1/rules/draft", file);
        brand.job(brand.post("/api/v1/rules/draft/dry-run", "{}").getString("job"));
        brand.done("/api/v1/rules/versions", "{}");
        DeadlinePoller.await(APPLIED_WITHIN, () -> !brand.text("/api/v1/rules").contains("PENDING"));
    }

    /** Of server and database, until the sales are final and reviewed. */
    private static double millisForASale(String name, MeasuredProduct product, MeasuredShop shop)
            throws InterruptedException {
        awaitReview(product);
        double before = product.seconds();
        List<Tills.Sale> sales = shop.tills(product).sell(TILLS, 1, ROUND);
        shop.awaitShown(Client.of(product.url(), "distributor"), sales.getLast());
        awaitReview(product);
        double millis = (product.seconds() - before) * 1e3 / sales.size();
        MeasuredProduct.say(
                "sales, %s: %.0f/s accepted, %.2f ms of processor time each",
                name, (double) sales.size() / ROUND.toSeconds(), millis);
        return millis;
    }

    private static void awaitReview(MeasuredProduct product) throws InterruptedException {
        // the review begins with the next maintenance
        Thread.sleep(Duration.ofSeconds(16));
        product.awaitQuiet();
    }
}
