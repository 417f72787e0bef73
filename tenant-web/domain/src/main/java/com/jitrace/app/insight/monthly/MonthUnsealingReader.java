package com.jitrace.app.insight.monthly;

import com.jitrace.app.consumer.unsealing.OpenedItemRepository;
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
@Dependent
class MonthUnsealingReader {
    private final OpenedItemRepository openedItemRepository;
    private final SaleQueries saleQueries;

    @Inject
    MonthUnsealingReader(OpenedItemRepository openedItemRepository, SaleQueries saleQueries) {
        this.openedItemRepository = openedItemRepository;
        this.saleQueries = saleQueries;
    }

    /** By the code of the city, or of the region if no city is known. */
    Map<String, Long> byArea(YearMonth month, ZoneId zone) {
        return opened(month, zone)
                .collect(Collectors.groupingBy(OpenedItemRepository.OpenedItem::area, Collectors.counting()));
    }

    /** By party, without the items that are counted by their recorded sale. */
    Map<String, Long> unsoldByPartner(YearMonth month, ZoneId zone) {
        Map<String, BitSet> sold = new HashMap<>();
        return opened(month, zone)
                .filter(item -> !item.partner().isEmpty())
                .filter(item -> !sold.computeIfAbsent(item.ref(), saleQueries::recordedIn)
                        .get(item.itemIndex()))
                .collect(Collectors.groupingBy(OpenedItemRepository.OpenedItem::partner, Collectors.counting()));
    }

    private Stream<OpenedItemRepository.OpenedItem> opened(YearMonth month, ZoneId zone) {
        return openedItemRepository
                .openedBetween(
                        MonthlyReportReader.start(month, zone), MonthlyReportReader.start(month.plusMonths(1), zone))
                .stream();
    }
}
