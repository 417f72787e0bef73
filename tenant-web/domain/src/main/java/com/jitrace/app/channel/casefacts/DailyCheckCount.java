package com.jitrace.app.channel.casefacts;

import com.jitrace.app.consumer.scananalysis.CityCheckQueries;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How often some items were checked on one day (UTC) at one place. */
public record DailyCheckCount(LocalDate day, CheckPlace place, int checks) {

    /** Moves the checks with a known city out of their region's row. The newest day comes first, and its place with most checks. */
    static Stream<DailyCheckCount> withCities(List<DailyCheckCount> byRegion, List<CityCheckQueries.CityDay> byCity) {
        record DayAndPlace(LocalDate day, CheckPlace place) {}
        Map<DayAndPlace, Integer> sums = new LinkedHashMap<>();
        byRegion.forEach(row -> sums.put(new DayAndPlace(row.day, row.place), row.checks));
        for (CityCheckQueries.CityDay city : byCity) {
            LocalDate day = LocalDate.ofEpochDay(city.epochDay());
            sums.merge(new DayAndPlace(day, new CheckPlace(city.place(), false)), -city.checks(), Integer::sum);
            sums.put(new DayAndPlace(day, new CheckPlace(city.division(), false)), city.checks());
        }
        return sums.entrySet().stream()
                .map(sum -> new DailyCheckCount(sum.getKey().day(), sum.getKey().place(), sum.getValue()))
                .filter(row -> row.checks > 0)
                .sorted(Comparator.comparing(DailyCheckCount::day)
                        .thenComparingInt(DailyCheckCount::checks)
                        .reversed());
    }
}
