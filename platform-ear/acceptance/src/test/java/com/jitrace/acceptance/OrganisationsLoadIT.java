package com.jitrace.acceptance;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.rules.Ratio;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures what a sale, a start, a backup and doing nothing cost as idle partners are added ({@code -Djitrace.load.organisations}). */
@Tag("benchmark")
class OrganisationsLoadIT {
    private static final int ORGANISATIONS = Integer.getInteger("jitrace.load.organisations", 1_000);
    private static final int FEW = 10;

    /** A brand may have 500. */
    private static final int PARTNERS_PER_BRAND = 400;

    private static final Duration SELLING = Duration.ofSeconds(15);
    private static final int STOCK = 100_000;
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 30));

    /** An organisation is looked after for three minutes after its last use. */
    private static final Duration UNTIL_AT_REST = Duration.ofSeconds(200);

    private static final Duration IDLE = Duration.ofSeconds(30);

    @Test
    void idleOrganisationsCostNextToNothing() throws IOException, InterruptedException {
        Path home = Running.newHome("many");
        try (MeasuredProduct product = new MeasuredProduct(home)) {
            grow(product);
        }
        // both at the end, when the archive of the server's classes is made
        double many = start(ORGANISATIONS + " organisations", home);
        double few = start("the demo's organisations", Running.newHome("few"));
        Ratio.atMost("starts with many and few organisations", many, few, 1.4);
    }

    /** Returns its milliseconds. */
    private static double start(String name, Path home) throws IOException {
        try (MeasuredProduct product = new MeasuredProduct(home)) {
            MeasuredProduct.say(
                    "start with %s: %.1f s", name, product.startedIn().toMillis() / 1e3);
            return (double) product.startedIn().toMillis();
        }
    }

    private static void grow(MeasuredProduct product) throws IOException, InterruptedException {
        MeasuredShop shop = new MeasuredShop(new IssuedCodes(product.url()).inStock(STOCK));
        addPartnersUpTo(product, FEW);
        shop.awaitShown(
                Client.of(product.url(), "distributor"),
                shop.tills(product).sell(SalesLoadIT.WARM_UP_TILLS, 1, WARM_UP).getLast());
        sellOneByOne("warm-up", product, shop, WARM_UP.multipliedBy(2));
        double few = sellOneByOne("a sale alone", product, shop, SELLING);
        addPartnersUpTo(product, ORGANISATIONS / 10);
        backUp(product);
        addPartnersUpTo(product, ORGANISATIONS);
        long lastUse = System.nanoTime();
        backUp(product);
        Thread.sleep(Math.max(
                0, UNTIL_AT_REST.minusNanos(System.nanoTime() - lastUse).toMillis()));
        double idle = product.shareOver(IDLE);
        MeasuredProduct.say("idle with %d organisations: %.1f %% of a core", count(product), 100 * idle);
        sellOneByOne("warm-up", product, shop, SELLING);
        double many = sellOneByOne("a sale alone", product, shop, SELLING);
        Ratio.atMost("processor time of a sale with many and few organisations", many, few, 1.25);
        Ratio.atMost("processor time of an idle second to that of a sale", idle, few, 0.15);
    }

    private static int count(MeasuredProduct product) {
        return Client.of(product.url(), "operator")
                        .text("/api/v1/organisations")
                        .split("\"kind\":", -1)
                        .length
                - 1;
    }

    private static void addPartnersUpTo(MeasuredProduct product, int organisations)
            throws IOException, InterruptedException {
        Client brand = Client.of(product.url(), "brand-admin");
        int missing = organisations - count(product);
        long begun = System.nanoTime();
        for (int i = 0; i < missing; i++) {
            if (i > 0 && i % PARTNERS_PER_BRAND == 0) {
                brand = AdmittedBrand.admit(product, "Estate").team().client("brand-admin");
                continue;
            }
            String word = UUID.randomUUID().toString().substring(24);
            brand.done(
                    "/api/v1/partners/invitations",
                    "{\"name\":\"Shop " + word + "\",\"login\":\"" + word + "@shops.example\"}");
        }
        if (missing > 0) {
            MeasuredProduct.say(
                    "up to %d organisations: one is made in %.2f s",
                    organisations, (System.nanoTime() - begun) / 1e9 / missing);
        }
        product.awaitQuiet();
    }

    private static void backUp(MeasuredProduct product) throws IOException {
        MeasuredProduct.say(
                "%d organisations: database of %d MB, backup %.1f s of processor",
                count(product), product.databaseMegabytes(), product.backUp());
    }

    /** Returns the processor seconds of a sale. */
    private static double sellOneByOne(String name, MeasuredProduct product, MeasuredShop shop, Duration time)
            throws InterruptedException {
        Tills tills = shop.tills(product);
        Client distributor = Client.of(product.url(), "distributor");
        product.awaitQuiet();
        double before = product.seconds();
        List<Long> nanos = new ArrayList<>();
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < end) {
            long begun = System.nanoTime();
            shop.awaitShown(distributor, tills.sellOnce(1));
            nanos.add(System.nanoTime() - begun);
        }
        product.awaitQuiet();
        double seconds = product.seconds() - before;
        Collections.sort(nanos);
        MeasuredProduct.say(
                "%s with %d organisations: final and shown after %.0f ms (p50), %.1f ms of processor",
                name, count(product), nanos.get(nanos.size() / 2) / 1e6, seconds * 1e3 / nanos.size());
        return seconds / nanos.size();
    }
}
