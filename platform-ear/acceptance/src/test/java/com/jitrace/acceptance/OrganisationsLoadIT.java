package com.jitrace.acceptance;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.rules.Ratio;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures what a sale, a start, a backup and doing nothing cost as idle partners are added ({@code -Djitrace.load.organisations}). */
@Tag("benchmark")
class OrganisationsLoadIT {
    private static final int ORGANISATIONS = Integer.getInteger("jitrace.load.organisations", 1_000);

    /** A brand may have 500. */
    private static final int PARTNERS_PER_BRAND = 400;

    private static final Duration SELLING = Duration.ofSeconds(30);
    private static final int STOCK = 100_000;
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("jitrace.load.warm", 30));

    /** An organisation is looked after for three minutes after its last use. */
    private static final Duration UNTIL_AT_REST = Duration.ofSeconds(200);

    private static final Duration IDLE = Duration.ofSeconds(30);

    /** A shop of one installation, and how long its sales took. */
    private record Seller(MeasuredProduct product, MeasuredShop shop, Tills tills, Client client, List<Long> nanos) {
        static Seller warmedUp(MeasuredProduct product) throws IOException, InterruptedException {
            MeasuredShop shop = new MeasuredShop(new IssuedCodes(product.url()).inStock(STOCK));
            Client client = Client.of(product.url(), "distributor");
            shop.awaitShown(
                    client,
                    shop.tills(product)
                            .sell(SalesLoadIT.WARM_UP_TILLS, 1, WARM_UP)
                            .getLast());
            return new Seller(product, shop, shop.tills(product), client, new ArrayList<>());
        }

        void sell() throws InterruptedException {
            long begun = System.nanoTime();
            shop.awaitShown(client, tills.sellOnce(1));
            nanos.add(System.nanoTime() - begun);
        }
    }

    @Test
    void idleOrganisationsCostNextToNothing() throws IOException, InterruptedException {
        Path home = Running.newHome("many");
        try {
            compareWithTheDemo(home, growAndRest(home));
        } finally {
            Running.remove(home);
        }
    }

    /** Returns the share of a core that the installation takes at rest. */
    private static double growAndRest(Path home) throws IOException, InterruptedException {
        try (MeasuredProduct product = new MeasuredProduct(home)) {
            addPartnersUpTo(product, ORGANISATIONS / 10);
            backUp(product);
            addPartnersUpTo(product, ORGANISATIONS);
            long lastUse = System.nanoTime();
            backUp(product);
            Thread.sleep(Math.max(
                    0, UNTIL_AT_REST.minusNanos(System.nanoTime() - lastUse).toMillis()));
            double idle = product.shareOver(IDLE);
            MeasuredProduct.say("idle with %d organisations: %.1f %% of a core", count(product), 100 * idle);
            return idle;
        }
    }

    /** Both run at once and sell in turns, because the speed of a shared host changes within minutes. */
    private static void compareWithTheDemo(Path home, double idle) throws IOException, InterruptedException {
        try (MeasuredProduct many = start(home);
                MeasuredProduct few = start(Running.newHome("few"))) {
            List<Seller> sellers = List.of(Seller.warmedUp(many), Seller.warmedUp(few));
            sellInTurns("warm-up", sellers, WARM_UP.multipliedBy(3));
            List<Double> seconds = sellInTurns("a sale alone", sellers, SELLING);
            Assertions.assertAll(
                    () -> Ratio.atMost(
                            "starts with many and few organisations",
                            (double) many.startedIn().toMillis(),
                            (double) few.startedIn().toMillis(),
                            1.4),
                    () -> Ratio.atMost(
                            "processor time of a sale with many and few organisations",
                            seconds.getFirst(),
                            seconds.getLast(),
                            1.25),
                    () -> Ratio.atMost(
                            "processor time of an idle second to that of a sale", idle, seconds.getLast(), 0.15));
        }
    }

    private static MeasuredProduct start(Path home) throws IOException, InterruptedException {
        MeasuredProduct product = new MeasuredProduct(home);
        MeasuredProduct.say(
                "start with %d organisations: %.1f s",
                count(product), product.startedIn().toMillis() / 1e3);
        product.awaitQuiet();
        return product;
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

    /** Returns the processor seconds of a sale, for each seller. */
    private static List<Double> sellInTurns(String name, List<Seller> sellers, Duration time)
            throws InterruptedException {
        List<Double> before = new ArrayList<>();
        for (Seller seller : sellers) {
            seller.nanos().clear();
            seller.product().awaitQuiet();
            before.add(seller.product().seconds());
        }
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < end) {
            for (Seller seller : sellers) {
                seller.sell();
            }
        }
        List<Double> costs = new ArrayList<>();
        for (Seller seller : sellers) {
            seller.product().awaitQuiet();
            List<Long> nanos = seller.nanos().stream().sorted().toList();
            double seconds = (seller.product().seconds() - before.get(costs.size())) / nanos.size();
            MeasuredProduct.say(
                    "%s with %d organisations: final and shown after %.0f ms (p50), %.1f ms of processor",
                    name, count(seller.product()), nanos.get(nanos.size() / 2) / 1e6, seconds * 1e3);
            costs.add(seconds);
        }
        return costs;
    }
}
