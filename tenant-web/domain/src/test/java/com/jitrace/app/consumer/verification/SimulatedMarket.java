package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.SourceNetwork;
import com.jitrace.app.geo.AreaHierarchy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** The scans of a brand's quarter, with planted troubles. All rates are assumptions; docs/protect/alerts.md lists them. */
final class SimulatedMarket {
    static final int DAYS = 90;
    static final int LOT_ITEMS = 1_000;
    static final int PALLET_ITEMS = 500;
    static final SourceNetwork HOSTILE = SourceNetwork.of("192.0.2.1");

    private static final int SLANDERED_LOTS = 5;
    private static final int SLANDERED_ITEMS = 30;
    private static final int SLANDER_DAYS = 20;
    private static final int CARRIER_NETWORKS = 20;

    private static final int LOTS = 1_000;
    private static final int PARTNERS = 20;
    private static final int COPIES = 1_000;
    private static final double SCANNED = 0.03;
    private static final double TYPED = 0.05;
    private static final double WRONG_GUESS = 0.05;
    private static final double TAKEN_ABROAD = 0.04;
    private static final List<String> MARKETS =
            List.of("DE-BY", "ES-CT", "IT-25", "NL-NH", "PL-14", "SE-AB", "GB-ENG", "US-NY", "JP-13", "CN-SH");
    private static final List<String> ELSEWHERE =
            List.of("TR-34", "AE-DU", "TH-10", "BR-SP", "ZA-GP", "AU-NSW", "CH-ZH", "FR-IDF");
    private static final List<String> VPN_EXITS = List.of("US-NY", "NL-NH", "DE-BY");

    enum Kind {
        COPY,
        DIVERSION,
        THEFT
    }

    /** @param knownFrom the day on which the brand marks a stolen pallet */
    record Trouble(Kind kind, List<Lot> lots, int knownFrom) {}

    /** Each lot is a batch, and goes to one partner. */
    record Lot(int number) {
        String ref() {
            return "Q" + (1_000 + number);
        }

        String partner() {
            return "partner-" + number % PARTNERS;
        }

        String market() {
            return MARKETS.get(number % PARTNERS / 2);
        }

        boolean isRecorded() {
            return number % 5 == 0;
        }
    }

    /** @param soldOn the day of its recorded sale; after the quarter if there is none */
    record Item(Lot lot, int index, boolean inSet, boolean tester, int soldOn) {}

    /** One device on one day; {@code honest} is false for the buyers of a trouble's goods. */
    record Scan(Item item, int day, String typed, String guessed, boolean honest, SourceNetwork source) {}

    /** The honest lots whose items the hostile source checks. */
    final List<Lot> slandered = new ArrayList<>();

    final List<Trouble> troubles = new ArrayList<>();
    final List<Scan> scans = new ArrayList<>();

    private final Random random;

    /** Apart from the other, so that a seed gives the same scans whatever their networks. */
    private final Random networks;

    private final Map<Lot, Integer> troubledItems = new HashMap<>();

    SimulatedMarket(long seed) {
        random = new Random(seed);
        networks = new Random(seed);
        for (int i = 0; i < 20; i++) {
            plant(Kind.values()[i % 3]);
        }
        for (int number = 0; number < LOTS; number++) {
            Lot lot = new Lot(number);
            IntStream.range(troubledItems.getOrDefault(lot, 0), LOT_ITEMS).forEach(index -> live(lot, index));
        }
        IntStream.range(0, SLANDERED_LOTS).forEach(i -> slander(freeLots(1).getFirst()));
    }

    /** The hostile source checks items of an honest lot with a foreign place, and the first of them twice a day with ever other places. */
    private void slander(Lot lot) {
        slandered.add(lot);
        String home = AreaHierarchy.country(lot.market());
        int start = random.nextInt(DAYS - SLANDER_DAYS);
        Item first = new Item(lot, 0, false, false, DAYS);
        for (int index = 1; index <= SLANDERED_ITEMS; index++) {
            scans.add(new Scan(
                    new Item(lot, index, false, false, DAYS), start, ELSEWHERE.getFirst(), home, true, HOSTILE));
        }
        for (int i = 0; i < 2 * SLANDER_DAYS; i++) {
            scans.add(new Scan(first, start + i / 2, ELSEWHERE.get(i % ELSEWHERE.size()), home, true, HOSTILE));
        }
    }

    /** Half of a place's scans come through the few networks of its carriers. */
    private SourceNetwork network(String where) {
        int number = networks.nextBoolean()
                ? networks.nextInt(CARRIER_NETWORKS)
                : networks.nextInt(CARRIER_NETWORKS, 0x1_0000);
        return new SourceNetwork(where + " " + number);
    }

    /** A trouble has the first items of its lots. Diverted goods come from one lot, or from two of one partner. */
    private void plant(Kind kind) {
        List<Lot> lots = freeLots(kind == Kind.DIVERSION ? random.nextInt(1, 3) : 1);
        int start = random.nextInt(30);
        String home = lots.getFirst().market();
        String where = kind != Kind.DIVERSION && chance(0.5) ? home : foreign(home);
        troubles.add(new Trouble(kind, lots, start + 10));
        for (Lot lot : lots) {
            int items = kind == Kind.COPY ? 1 : PALLET_ITEMS / lots.size();
            troubledItems.put(lot, items);
            for (int i = 0; i < (kind == Kind.COPY ? COPIES : items); i++) {
                if (chance(SCANNED)) {
                    buyer(new Item(lot, i % items, false, false, DAYS), start + random.nextInt(60), where, false);
                }
            }
        }
    }

    private List<Lot> freeLots(int count) {
        int first = random.nextInt(LOTS - PARTNERS);
        List<Lot> lots = IntStream.range(0, count)
                .mapToObj(i -> new Lot(first + i * PARTNERS))
                .toList();
        return lots.stream().anyMatch(troubledItems::containsKey) ? freeLots(count) : lots;
    }

    private void live(Lot lot, int index) {
        if (chance(0.000_2)) {
            Item tester = new Item(lot, index, false, true, DAYS);
            random.ints(random.nextInt(5, 40), 0, 14)
                    .forEach(day -> scan(tester, index % 70 + day, lot.market(), true));
        } else if (chance(SCANNED)) {
            int day = random.nextInt(DAYS);
            boolean inSet = chance(0.05);
            // a present is scanned weeks after its sale
            int sold = chance(0.1) ? day - random.nextInt(60) : day;
            Item item = new Item(lot, index, inSet, false, lot.isRecorded() && !inSet && chance(0.8) ? sold : DAYS);
            String where = chance(TAKEN_ABROAD) ? travelled(lot.market()) : lot.market();
            buyer(item, day, where, true);
            if (chance(0.03)) {
                IntStream.range(0, random.nextInt(1, 6)).forEach(friend -> scan(item, day + 3, where, true));
            } else if (chance(0.005)) {
                random.ints(random.nextInt(5, 30), 1, 60)
                        .distinct()
                        .forEach(later -> scan(item, day + later, where, true));
            }
        }
    }

    private void buyer(Item item, int day, String where, boolean honest) {
        scan(item, day, where, honest);
        if (chance(0.2)) {
            scan(item, day + random.nextInt(1, 20), where, honest);
        }
    }

    private void scan(Item item, int day, String where, boolean honest) {
        String guessed = where;
        if (chance(WRONG_GUESS)) {
            guessed = chance(0.6) ? other(VPN_EXITS, where) : foreign(where);
        }
        if (day < DAYS) {
            scans.add(new Scan(
                    item, day, chance(TYPED) ? where : "", AreaHierarchy.country(guessed), honest, network(where)));
        }
    }

    /** Half of a market's travellers and presents go to one neighbour. */
    private String travelled(String home) {
        return chance(0.5) ? MARKETS.get((MARKETS.indexOf(home) + 1) % MARKETS.size()) : foreign(home);
    }

    private String foreign(String home) {
        return other(chance(0.5) ? MARKETS : ELSEWHERE, home);
    }

    private String other(List<String> places, String home) {
        String drawn = places.get(random.nextInt(places.size()));
        return drawn.equals(home) ? other(places, home) : drawn;
    }

    private boolean chance(double share) {
        return random.nextDouble() < share;
    }
}
