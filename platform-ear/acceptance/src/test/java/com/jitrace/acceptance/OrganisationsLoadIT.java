package com.jitrace.acceptance;

import com.jitrace.acceptance.load.Tills;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures what a sale, a start, a backup and doing nothing cost as idle partners are added ({@code -Djitrace.load.organisations}). */
@Tag("benchmark")
class OrganisationsLoadIT {
    private static final int ORGANISATIONS = Integer.getInteger("jitrace.load.organisations", 1_000);
    private static final int FEW = 10;
    private static final int SALES = 150;
    private static final int STOCK = 100_000;
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 30));

    /** An organisation is looked after for three minutes after its last use. */
    private static final Duration UNTIL_AT_REST = Duration.ofSeconds(200);

    private static final Duration IDLE = Duration.ofSeconds(30);

    @Test
    void idleOrganisationsCostNextToNothing() throws IOException, InterruptedException {
        Path home = Running.newHome("many");
        try (MeasuredProduct first = new MeasuredProduct(home)) {
            Client.demo(first.url());
            first.awaitQuiet();
        }
        try (MeasuredProduct product = new MeasuredProduct(home)) {
            MeasuredProduct.say("start of the demo: %.1f s", product.startedIn().toMillis() / 1e3);
            grow(product);
        }
        try (MeasuredProduct product = new MeasuredProduct(home)) {
            MeasuredProduct.say(
                    "start with %d organisations: %.1f s",
                    ORGANISATIONS, product.startedIn().toMillis() / 1e3);
        }
    }

    private static void grow(MeasuredProduct product) throws IOException, InterruptedException {
        MeasuredShop shop = new MeasuredShop(product, STOCK);
        addPartnersUpTo(product, FEW);
        shop.awaitShown(
                Client.of(product.url(), "distributor"),
                shop.tills(product).sell(1, WARM_UP).getLast());
        sellOneByOne(product, shop);
        sellOneByOne(product, shop);
        addPartnersUpTo(product, ORGANISATIONS / 10);
        backUp(product);
        addPartnersUpTo(product, ORGANISATIONS);
        long lastUse = System.nanoTime();
        backUp(product);
        Thread.sleep(Math.max(
                0, UNTIL_AT_REST.minusNanos(System.nanoTime() - lastUse).toMillis()));
        MeasuredProduct.say(
                "idle with %d organisations: %.1f %% of a core", count(product), 100 * product.shareOver(IDLE));
        sellOneByOne(product, shop);
        sellOneByOne(product, shop);
    }

    private static int count(MeasuredProduct product) {
        return Client.of(product.url(), "operator")
                        .text("/api/v1/organisations")
                        .split("\"kind\":", -1)
                        .length
                - 1;
    }

    private static void addPartnersUpTo(MeasuredProduct product, int organisations) throws InterruptedException {
        Client brand = Client.of(product.url(), "brand-admin");
        int missing = organisations - count(product);
        long begun = System.nanoTime();
        for (int i = 0; i < missing; i++) {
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
        MeasuredProduct.say("backup of %d organisations: %.1f s of processor", count(product), product.backUp());
    }

    private static void sellOneByOne(MeasuredProduct product, MeasuredShop shop) throws InterruptedException {
        Tills tills = shop.tills(product);
        Client distributor = Client.of(product.url(), "distributor");
        product.awaitQuiet();
        double before = product.seconds();
        long[] nanos = new long[SALES];
        for (int i = 0; i < SALES; i++) {
            long begun = System.nanoTime();
            shop.awaitShown(distributor, tills.sellOne());
            nanos[i] = System.nanoTime() - begun;
        }
        product.awaitQuiet();
        double seconds = product.seconds() - before;
        Arrays.sort(nanos);
        MeasuredProduct.say(
                "a sale alone with %d organisations: final and shown after %.0f ms (p50), %.1f ms of processor",
                count(product), nanos[SALES / 2] / 1e6, seconds * 1e3 / SALES);
    }
}
