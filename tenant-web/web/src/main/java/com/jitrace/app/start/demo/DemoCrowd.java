package com.jitrace.app.start.demo;

import com.jitrace.app.consumer.scananalysis.Addition;
import com.jitrace.app.consumer.scananalysis.Check;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import java.util.List;
import java.util.stream.IntStream;

/** Checks of one code by consumers in three regions on three days, as they happen with a copied label. */
final class DemoCrowd {
    private static final List<String> REGIONS = List.of("DE-HH", "SE-AB", "FR-IDF");
    private static final int CHECKS_A_DAY = 4;

    private DemoCrowd() {}

    static List<Check> checks(CheckedItem item, long today) {
        return IntStream.range(0, REGIONS.size() * CHECKS_A_DAY)
                .map(check -> check / CHECKS_A_DAY)
                .mapToObj(
                        day -> new Check(item, today - REGIONS.size() + day, new Addition.Reader(REGIONS.get(day)), ""))
                .toList();
    }
}
