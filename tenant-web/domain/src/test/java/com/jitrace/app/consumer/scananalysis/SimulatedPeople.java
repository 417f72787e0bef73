package com.jitrace.app.consumer.scananalysis;

import java.util.Optional;
import java.util.SplittableRandom;

/** People with phones who look at one item's page. */
final class SimulatedPeople {
    private static final int COUNTRIES = 24;
    private static final int SUBNETS_OF_A_REGION = 60;
    private static final int BROWSERS = 40;
    private static final double WRONG_PLACE = 0.02;
    private static final double ADDRESS_ALWAYS_NEW = 0.08;
    private static final double GUEST_ON_WIFI = 0.4;
    private static final double OTHER_PHONE = 0.07;
    private static final double HIDDEN_CODE_MISTYPED = 0.005;

    record Person(int home, long subnet, int browser, boolean namesPlace, boolean addressAlwaysNew) {}

    final SimulatedItem item = new SimulatedItem();
    final SplittableRandom random;
    final ScanRates rates;

    SimulatedPeople(SplittableRandom random, ScanRates rates) {
        this.random = random;
        this.rates = rates;
    }

    boolean chance(double share) {
        return random.nextDouble() < share;
    }

    double between(double from, double to) {
        return from + (to - from) * random.nextDouble();
    }

    int whole(int from, int to) {
        return random.nextInt(from, to + 1);
    }

    /** As often 5 to 10 as 10 to 20. */
    double uneven(double from, double to) {
        return from * Math.pow(to / from, random.nextDouble());
    }

    double lapse(double mean) {
        return mean * random.nextExponential();
    }

    /** A region of the same country; few regions have most of the people. */
    int near(int region) {
        return SimulatedItem.country(region) * SimulatedItem.REGIONS_OF_A_COUNTRY
                + (int) (SimulatedItem.REGIONS_OF_A_COUNTRY * random.nextDouble() * random.nextDouble());
    }

    int anywhere() {
        return near(random.nextInt(COUNTRIES) * SimulatedItem.REGIONS_OF_A_COUNTRY);
    }

    Person person(int home) {
        return new Person(home, random.nextLong(), browser(), chance(rates.place()), chance(ADDRESS_ALWAYS_NEW));
    }

    private int browser() {
        return (int) (Math.pow(BROWSERS + 1, random.nextDouble()) - 1);
    }

    void scanAtHome(Person who, double day) {
        scan(who, day, who.home(), who.subnet(), Optional.empty());
    }

    void scanOutside(Person who, double day, int where) {
        scan(who, day, where, where * 1_000L + random.nextInt(SUBNETS_OF_A_REGION), Optional.empty());
    }

    private void scan(Person who, double day, int where, long subnet, Optional<CheckCountIncrement.HiddenCode> typed) {
        int named = !chance(WRONG_PLACE) ? where : chance(0.5) ? near(where) : anywhere();
        item.views.add(new SimulatedItem.PageView(
                day,
                who.addressAlwaysNew() ? random.nextLong() : subnet,
                chance(OTHER_PHONE) ? browser() : who.browser(),
                who.namesPlace() && !chance(0.15) ? named : SimulatedItem.NO_REGION,
                typed));
    }

    /** People who scan it once each. */
    void passers(int count, double from, double to, int where) {
        for (int i = 0; i < count; i++) {
            scanOutside(person(where), between(from, to), where);
        }
    }

    /** Shoppers scan the front piece much more than those behind it. */
    void shoppers(double from, double to, int where) {
        double mean = rates.shoppers() * (chance(0.5) ? 0.25 : 1.75) * lapse(1);
        for (double time = lapse(1); time < mean; time += lapse(1)) {
            passers(1, from, to, where);
        }
    }

    void guests(int count, double evening, Person host) {
        for (int i = 0; i < count; i++) {
            double day = evening + between(0, 4 / 24.0);
            if (chance(GUEST_ON_WIFI)) {
                scan(person(host.home()), day, host.home(), host.subnet(), Optional.empty());
            } else {
                scanOutside(person(host.home()), day, host.home());
            }
        }
    }

    /** @param share of such buyers who scan at all */
    void buyer(Person who, double bought, double share, boolean hasHiddenCode) {
        if (!chance(share)) {
            return;
        }
        double first = bought + lapse(1);
        scan(
                who,
                first,
                who.home(),
                who.subnet(),
                hasHiddenCode && chance(rates.claims()) ? claim(first) : Optional.empty());
        for (int more = (int) lapse(rates.again() + 0.3); more > 0; more--) {
            scanAgain(who, first + lapse(20));
        }
    }

    void scanAgain(Person who, double day) {
        if (chance(0.8)) {
            scanAtHome(who, day);
        } else {
            scanOutside(who, day, chance(0.8) ? who.home() : anywhere());
        }
    }

    private Optional<CheckCountIncrement.HiddenCode> claim(double day) {
        if (chance(HIDDEN_CODE_MISTYPED)) {
            return Optional.of(CheckCountIncrement.HiddenCode.WRONG);
        } else if (day < item.claimed) {
            item.claimed = Math.max(day + 0.001, 0);
            return Optional.empty();
        }
        return Optional.of(CheckCountIncrement.HiddenCode.SECOND_CLAIM);
    }
}
