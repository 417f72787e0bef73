package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.NearestTownFinder;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A distiller's quarter in mainland China, with dealers that have one city each. All rates are assumptions; docs/protect/alerts.md lists them. */
final class SimulatedDealers {

    static final int DAYS = 90;

    private static final int DEALERS = 1_300;
    private static final int BOTTLES = 1_000_000;
    private static final int LOTS = 200;
    private static final int DELIVERY_BOTTLES = 300;
    private static final int DIVERTERS = 20;
    private static final int DIVERTED_BOTTLES = 2_000;
    private static final int DIVERTER_BOTTLES_MIN = 2_500;
    private static final int CARRIER_NETWORKS_OF_A_CITY = 20;
    private static final int NETWORKS = 65_536;

    /** How often the nearest town gives the true city of a random point; then with the tolerance, and with neighbouring cities. */
    private static final double NEAREST_IS_TRUE = 0.878;

    private static final double TRUE_WITHIN_TOLERANCE = 0.967;
    private static final double TRUE_OR_NEIGHBOUR = 0.994;

    enum Target {
        NEXT_CITY,
        CAPITAL,
        CITY_OF_PROVINCE,
        OTHER_PROVINCE
    }

    record Dealer(PartyId party, String city, int bottles) {}

    record Diversion(Dealer dealer, Target target, String city) {

        /** As an alert names it. */
        String destination() {
            return AreaHierarchy.region(city).equals(AreaHierarchy.region(dealer.city()))
                    ? city
                    : AreaHierarchy.region(city);
        }
    }

    /** @param ref of its batch, and the label of its lot */
    record Bottle(Dealer dealer, BatchRef ref, int index, boolean diverted) {}

    record Scan(Bottle bottle, int day, CheckLocation location, String address) {}

    final List<Diversion> diversions = new ArrayList<>();
    final List<Scan> scans = new ArrayList<>();

    private final SplittableRandom random;
    private final Map<String, List<NearestTownFinder.Town>> towns =
            NearestTownFinder.of("CN").stream().collect(Collectors.groupingBy(NearestTownFinder.Town::city));
    private final List<String> cities = AdministrativeDivisions.citiesIn("CN").stream()
            .filter(city -> towns.containsKey(city) && !Set.of("CN-HK", "CN-MO").contains(city))
            .toList();
    private final Map<String, List<String>> ofProvince =
            cities.stream().collect(Collectors.groupingBy(AreaHierarchy::region));
    private final Map<String, List<String>> neighbours = new HashMap<>();
    private final int[] scannedOfLot = new int[LOTS];

    SimulatedDealers(long seed) {
        random = new SplittableRandom(seed);
        List<Dealer> dealers = dealers();
        List<Dealer> large = dealers.stream()
                .filter(dealer -> dealer.bottles() >= DIVERTER_BOTTLES_MIN)
                .collect(Collectors.toCollection(ArrayList::new));
        Map<Dealer, String> targets = new HashMap<>();
        while (diversions.size() < DIVERTERS) {
            Dealer dealer = pick(large);
            Target target = Target.values()[diversions.size() % Target.values().length];
            List<String> possible = citiesFor(target, dealer.city());
            if (!possible.isEmpty()) {
                large.remove(dealer);
                diversions.add(new Diversion(dealer, target, pick(possible)));
                targets.put(dealer, diversions.getLast().city());
            }
        }
        dealers.forEach(dealer -> sell(dealer, targets.getOrDefault(dealer, "")));
    }

    /** Their sizes are log-normal: half have under 470 bottles, and one in a hundred over 4,700. */
    private List<Dealer> dealers() {
        double[] sizes = IntStream.range(0, DEALERS)
                .mapToDouble(i -> Math.exp(random.nextGaussian()))
                .toArray();
        double all = Arrays.stream(sizes).sum();
        return IntStream.range(0, DEALERS)
                .mapToObj(i -> new Dealer(new PartyId(String.format(Locale.ROOT, "%032d", i)), pick(cities), (int)
                        Math.round(BOTTLES * sizes[i] / all)))
                .toList();
    }

    private List<String> citiesFor(Target target, String home) {
        List<String> possible = switch (target) {
            case NEXT_CITY -> neighboursOf(home);
            case CAPITAL -> List.of(capitalOf(home));
            case CITY_OF_PROVINCE -> provinceOf(home);
            case OTHER_PROVINCE ->
                cities.stream().filter(city -> !provinceOf(home).contains(city)).toList();
        };
        return possible.stream().filter(city -> !city.equals(home)).toList();
    }

    /** Each delivery is of any lot, so the diverted bottles are of about seven. */
    private void sell(Dealer dealer, String target) {
        int lot = 0;
        for (int number = 0; number < dealer.bottles(); number++) {
            if (number % DELIVERY_BOTTLES == 0) {
                lot = random.nextInt(LOTS);
            }
            if (chance(0.03)) {
                boolean diverted = !target.isEmpty() && number < DIVERTED_BOTTLES;
                Bottle bottle = new Bottle(
                        dealer, new BatchRef(String.format(Locale.ROOT, "7F%03d", lot)), scannedOfLot[lot]++, diverted);
                String bought = diverted ? target : dealer.city();
                drink(bottle, chance(0.25) ? asGift(bought) : bought);
            }
        }
    }

    private String asGift(String from) {
        if (chance(0.5)) {
            return capitalOf(from);
        }
        return pick(pick(List.of(neighboursOf(from), provinceOf(from), cities)));
    }

    /** A fifth of the buyers scan again on a later day, and some bottles are scanned by a whole table. */
    private void drink(Bottle bottle, String city) {
        int day = random.nextInt(DAYS);
        CheckLocation location = chance(1.0 / 3) ? position(city) : CheckLocation.NONE;
        String address = address(city);
        scans.add(new Scan(bottle, day, location, address));
        if (chance(0.2)) {
            scans.add(new Scan(bottle, random.nextInt(day, DAYS), location, address));
        }
        for (int guests = chance(0.03) ? random.nextInt(2, 6) : 0; guests > 0; guests--) {
            scans.add(new Scan(bottle, day, location, address(city)));
        }
    }

    /** What a phone in the city sends. A position that finds its own city has the further cities of one of its real towns. */
    private CheckLocation position(String city) {
        double draw = random.nextDouble();
        if (draw < NEAREST_IS_TRUE) {
            NearestTownFinder.Town town = pick(towns.getOrDefault(city, List.of()));
            List<String> near = new ArrayList<>(NearestTownFinder.near(town.latitude(), town.longitude()));
            near.remove(city);
            near.addFirst(city);
            return CheckLocation.located(near);
        }
        String next = pick(neighboursOf(city));
        if (draw < TRUE_WITHIN_TOLERANCE) {
            return CheckLocation.located(List.of(next, city));
        }
        return CheckLocation.located(List.of(draw < TRUE_OR_NEIGHBOUR ? next : beyond(next, city)));
    }

    /** A city behind the next one, which is no neighbour of the true one. */
    private String beyond(String next, String city) {
        List<String> further = neighboursOf(next).stream()
                .filter(other -> !other.equals(city) && !neighboursOf(city).contains(other))
                .toList();
        return pick(further.isEmpty() ? cities : further);
    }

    /** Half of a city's scans come through a few networks of its carriers. */
    private String address(String city) {
        int ofCarriers = cities.size() * CARRIER_NETWORKS_OF_A_CITY;
        int network = chance(0.5)
                ? cities.indexOf(city) * CARRIER_NETWORKS_OF_A_CITY + random.nextInt(CARRIER_NETWORKS_OF_A_CITY)
                : random.nextInt(ofCarriers, NETWORKS);
        return "2001:db8:" + Integer.toHexString(network) + "::1";
    }

    /** For a city without neighbours, those of its province. */
    private List<String> neighboursOf(String city) {
        return neighbours.computeIfAbsent(city, unknown -> {
            List<String> next = cities.stream()
                    .filter(other -> AdministrativeDivisions.areNeighbours(city, other))
                    .toList();
            return next.isEmpty() ? provinceOf(city) : next;
        });
    }

    private List<String> provinceOf(String city) {
        return ofProvince.getOrDefault(AreaHierarchy.region(city), List.of());
    }

    private String capitalOf(String city) {
        return provinceOf(city).getFirst();
    }

    private <T> T pick(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private boolean chance(double share) {
        return random.nextDouble() < share;
    }
}
