package com.jitrace.app.consumer.scananalysis;

import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The life of one item from its release on day 0, honest or with copies of its code. */
final class SimulatedLife {
    private static final double SCANNED_BY_STAFF = 0.05;
    private static final double SCANNED_BY_PRINTER = 0.02;
    private static final double SHELF_DAYS = 45;

    private final SimulatedPeople people;
    private final SimulatedItem item;
    private final ScanRates rates;

    SimulatedLife(SplittableRandom random, ScanRates rates) {
        this.people = new SimulatedPeople(random, rates);
        this.item = people.item;
        this.rates = rates;
    }

    SimulatedItem honest() {
        item.shop = people.anywhere();
        return sold(HonestLife.drawn(people.random), item.shop);
    }

    SimulatedItem meantFor(int region, int soldIn) {
        item.shop = region;
        return sold(soldIn == region ? HonestLife.drawn(people.random) : HonestLife.SHOP, soldIn);
    }

    /** Sold in a shop of another country than the one it was meant for. */
    SimulatedItem divertedAbroad() {
        item.shop = people.anywhere();
        int elsewhere = item.shop;
        while (SimulatedItem.country(elsewhere) == SimulatedItem.country(item.shop)) {
            elsewhere = people.anywhere();
        }
        return sold(HonestLife.SHOP, elsewhere);
    }

    /** Copies without hidden codes are sold within 3 to 17 weeks in a city, a country or the world, and scanned as other items are. */
    SimulatedItem copied(int copies) {
        item.shop = people.anywhere();
        sold(people.chance(0.7) ? HonestLife.SHOP : HonestLife.ONLINE, item.shop);
        double sale = Double.isFinite(item.recordedSale) ? item.recordedSale : 60;
        item.firstCopy = people.chance(0.1)
                ? -people.between(5, 40)
                : people.chance(0.45) ? people.between(5, Math.max(6, sale)) : sale + people.between(3, 200);
        int city = people.anywhere();
        int spread = people.whole(0, 2);
        double days = people.uneven(21, 120);
        for (int i = 0; i < copies; i++) {
            double day = item.firstCopy + days * Math.sqrt(people.random.nextDouble());
            int where = spread == 0 ? city : spread == 1 ? people.near(city) : people.anywhere();
            if (people.chance(0.5)) {
                people.shoppers(Math.max(item.firstCopy, day - 10), day, where);
            }
            people.buyer(people.person(where), day, rates.buyers(), false);
        }
        return item;
    }

    private SimulatedItem sold(HonestLife life, int shop) {
        if (people.chance(SCANNED_BY_PRINTER)) {
            people.passers(1, -30, 0, shop);
        }
        double arrived = people.between(3, 40);
        if (people.chance(SCANNED_BY_STAFF)) {
            people.scanAtHome(people.person(shop), arrived);
        }
        double bought = arrived + Math.min(365, people.lapse(SHELF_DAYS));
        boolean onShelf = life != HonestLife.ONLINE && life != HonestLife.RETURNED;
        if (people.chance(rates.recorded())) {
            item.recordedSale = bought + (people.chance(0.7) ? 0 : people.between(0, 3));
        }
        int home = !onShelf && people.chance(0.7)
                ? (people.chance(0.9) ? people.near(shop) : people.anywhere())
                : people.chance(0.85) ? shop : people.near(shop);
        SimulatedPeople.Person buyer = people.person(home);
        if (onShelf) {
            people.shoppers(arrived, bought, shop);
            if (people.chance(rates.buyers() * 0.4)) {
                people.scanOutside(buyer, bought - 0.01, shop);
            }
        }
        double atHome = bought + (onShelf ? 0 : people.between(1, 5));
        people.buyer(buyer, atHome, life == HonestLife.GIFT ? rates.buyers() / 2 : rates.buyers(), true);
        afterwards(life, atHome, buyer, shop);
        return item;
    }

    private void afterwards(HonestLife life, double bought, SimulatedPeople.Person buyer, int shop) {
        int home = buyer.home();
        switch (life) {
            case SHOP, ONLINE -> {}
            case GIFT -> {
                int there = people.chance(0.25) ? people.anywhere() : people.chance(0.6) ? people.near(home) : home;
                nextOwner(there, bought + people.between(2, 40), 1.5);
            }
            case SHOWN_TO_FRIENDS -> {
                if (people.chance(0.5)) {
                    people.guests(people.whole(1, 4), bought + people.lapse(10), buyer);
                } else {
                    people.passers(people.whole(1, 4), bought, bought + 60, home);
                }
            }
            case SECOND_HAND -> {
                double offered = bought + people.between(90, 500);
                times(
                        people.whole(1, 6),
                        i -> people.scanAtHome(people.person(people.near(home)), offered + people.lapse(5)));
                nextOwner(people.near(home), offered + people.between(5, 20), 2);
            }
            case KEEN_OWNER -> {
                double days = 7 * people.between(2, 10);
                times((int) people.uneven(5, 41), i -> people.scanAgain(buyer, bought + people.between(0, days)));
            }
            case PARTY -> people.guests(people.whole(4, 8), bought + people.lapse(20), buyer);
            case TASTING -> people.guests(people.whole(8, 15), bought + people.lapse(20), buyer);
            case LINK_SCANNERS -> {
                double shared = bought + people.lapse(20);
                times(
                        people.whole(1, 5),
                        i -> people.scanAtHome(
                                new SimulatedPeople.Person(home, 0, i, false, true), shared + people.lapse(0.5)));
            }
            case TEST_PIECE -> {
                SimulatedPeople.Person printer = people.person(shop);
                times(
                        people.whole(3, 10),
                        i -> people.scanAtHome(
                                people.chance(0.6) ? printer : people.person(shop), people.between(-20, 0)));
            }
            case TRADE_FAIR -> people.passers((int) people.uneven(5, 61), 60, 63, shop);
            case RETURNED ->
                times(
                        people.whole(1, 3),
                        i -> nextOwner(people.near(home), bought + 25 * i + people.between(-15, 15), 1.5));
            case SERVICED ->
                times(people.whole(2, 5), i -> {
                    double visit = bought + people.between(30, 700);
                    people.passers(people.whole(1, 3), visit, visit + 3, home);
                });
            case SHOP_WINDOW -> people.passers((int) people.uneven(3, 31), 10, 100, shop);
            case RENTED ->
                times(
                        people.whole(4, 30),
                        week -> people.buyer(
                                people.person(people.chance(0.7) ? home : people.near(home)),
                                bought + 7 * week,
                                rates.buyers(),
                                false));
            case BEHIND_A_BAR ->
                times(
                        people.whole(3, 20),
                        i -> people.guests(people.whole(1, 4), bought + people.between(0, 90), buyer));
        }
    }

    private void nextOwner(int home, double day, double keenness) {
        people.buyer(people.person(home), day, Math.min(1, rates.buyers() * keenness), true);
    }

    private static void times(int count, IntConsumer step) {
        IntStream.rangeClosed(1, count).forEach(step);
    }
}
