package com.jitrace.app.insight.monthly;

import com.jitrace.app.consumer.unsealing.UnsealingRepository;
import com.jitrace.app.sync.readmodel.SaleQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the items that were opened in a month as sold, in the caller's transaction on the brand's database. */
record MonthUnsealingQueries(
        UnsealingRepository unsealingRepository, SaleQueries saleQueries, YearMonth month, ZoneId zone) {

    /** By the code of the city, or of the region if no city is known. */
    Map<String, Long> byArea() {
        return opened().collect(Collectors.groupingBy(UnsealingRepository.OpenedItem::area, Collectors.counting()));
    }

    /** By party, without the items that are counted by their recorded sale. */
    Map<String, Long> unsoldByPartner() {
        Map<String, BitSet> sold = new HashMap<>();
        return opened().filter(item -> !item.partner().isEmpty())
                .filter(item -> !sold.computeIfAbsent(item.ref(), saleQueries::recordedIn)
                        .get(item.itemIndex()))
                .collect(Collectors.groupingBy(UnsealingRepository.OpenedItem::partner, Collectors.counting()));
    }

    private Stream<UnsealingRepository.OpenedItem> opened() {
        return unsealingRepository
                .openedBetween(MonthQueries.start(month, zone), MonthQueries.start(month.plusMonths(1), zone))
                .stream();
    }

    /** Holds what each {@link MonthUnsealingQueries} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final UnsealingRepository unsealingRepository;
        private final SaleQueries saleQueries;

        @Inject
        Factory(UnsealingRepository unsealingRepository, SaleQueries saleQueries) {
            this.unsealingRepository = unsealingRepository;
            this.saleQueries = saleQueries;
        }

        MonthUnsealingQueries create(YearMonth month, ZoneId zone) {
            return new MonthUnsealingQueries(unsealingRepository, saleQueries, month, zone);
        }
    }
}
