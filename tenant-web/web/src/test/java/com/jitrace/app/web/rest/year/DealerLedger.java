package com.jitrace.app.web.rest.year;

import com.jitrace.app.web.testing.Batch;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a distiller's bookkeeper would write down: a line for each bottle that moved, was sold, opened or checked. It shares no code with the product. */
final class DealerLedger {
    /** @param measure the name of its field in the REST answer */
    record Line(YearMonth month, Dealer dealer, Bottle bottle, String measure, int items) {}

    /** @param county its territory, and {@code nextCounty} another one of the same city */
    record Dealer(String party, String name, String city, String county, String nextCounty) {}

    static final class Bottle {
        final Batch batch;
        final int index;
        /** In whole yuan, or 0 if its product has none. */
        final int price;

        Optional<Dealer> keeper = Optional.empty();
        boolean sold;
        boolean opened;

        Bottle(Batch batch, int index, int price) {
            this.batch = batch;
            this.index = index;
            this.price = price;
        }

        String code() {
            return batch.code(index);
        }

        boolean isInStock() {
            return !sold && !opened;
        }
    }

    final List<Line> lines = new ArrayList<>();
    final List<Bottle> bottles = new ArrayList<>();

    void write(YearMonth month, Dealer dealer, List<Bottle> some, String measure, int itemsEach) {
        some.forEach(bottle -> lines.add(new Line(month, dealer, bottle, measure, itemsEach)));
    }

    /** The figures that are not zero, with keys like "2027-01 sold". What a dealer passed on shows only in the rows of dealers. */
    Map<String, Long> sums(Predicate<Line> wanted, Function<Line, String> row, boolean byDealer) {
        Map<String, Long> sums = new TreeMap<>();
        lines.stream().filter(wanted).forEach(line -> {
            String key = row.apply(line) + " ";
            boolean netted = line.measure().equals("passedOn") && !byDealer;
            sums.merge(
                    key + (netted ? "shipped" : line.measure()),
                    (long) (netted ? -line.items() : line.items()),
                    Long::sum);
            long value = (long) line.items() * line.bottle().price;
            switch (line.measure()) {
                case "shipped" -> sums.merge(key + "shippedValue", value, Long::sum);
                case "passedOn", "returned" -> sums.merge(key + "shippedValue", -value, Long::sum);
                case "diverted" -> sums.merge(key + "divertedValue", value, Long::sum);
                default -> {}
            }
        });
        sums.values().removeIf(amount -> amount == 0);
        return sums;
    }

    /** The bottles that each dealer has or expects, by its party id. */
    Map<String, Long> stock(Predicate<Bottle> wanted) {
        return bottles.stream()
                .filter(bottle -> bottle.isInStock() && wanted.test(bottle))
                .flatMap(bottle -> bottle.keeper.stream())
                .collect(Collectors.groupingBy(Dealer::party, Collectors.counting()));
    }
}
