package com.jitrace.app.insight.monthly;

import com.jitrace.app.channel.alert.AlertCounts;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.scananalysis.MonthlyCheckCount;
import com.jitrace.app.consumer.scananalysis.MonthlyCheckQueries;
import com.jitrace.app.goods.arrival.DeliveryStateQueries;
import com.jitrace.app.insight.monthly.MonthlyReport.PartnerTrade;
import com.jitrace.app.insight.monthly.MonthlyReport.Scans;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.app.sync.readmodel.MovedItemCounts;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads the figures of a month and of the month before, in the caller's transaction on the brand's database. */
final class MonthlyReportReader {
    /** Goods are scanned long after they leave the brand, so one month's supply would be no base for a rate. */
    private static final int SUPPLY_MONTHS = 12;

    /** By country, product id and party. */
    record MonthSums(
            Map<String, Scans> markets,
            Map<String, Scans> products,
            Map<String, PartnerTrade> partners,
            AlertCounts alerts) {
        Scans total() {
            return products.values().stream().reduce(Scans.NONE, Scans::plus);
        }
    }

    private final YearMonth month;
    private final ZoneId zone;
    private final List<Long> bounds;
    private final List<MovedItemCounts> moved;
    private final Map<String, String> productsOfBatches;
    private final Map<String, String> destinations;
    private final AlertRepository alertRepository;
    private final MonthlyCheckQueries monthlyCheckQueries;
    private final MonthUnsealingReader monthUnsealingReader;

    MonthlyReportReader(
            AlertRepository alertRepository,
            MonthlyCheckQueries monthlyCheckQueries,
            DeliveryStateQueries.Factory arrivalQueriesFactory,
            StockQueries stockQueries,
            MonthUnsealingReader monthUnsealingReader,
            ItemHistoryQueries itemHistoryQueries,
            YearMonth month,
            ZoneId zone) {
        this.alertRepository = alertRepository;
        this.monthlyCheckQueries = monthlyCheckQueries;
        this.monthUnsealingReader = monthUnsealingReader;

        this.month = month;
        this.zone = zone;
        bounds = IntStream.rangeClosed(-SUPPLY_MONTHS, 1)
                .mapToObj(offset -> start(month.plusMonths(offset), zone))
                .toList();
        moved = itemHistoryQueries.movedBetween(bounds);
        productsOfBatches = stockQueries.productsByBatch();
        destinations = arrivalQueriesFactory.destinations();
    }

    static long start(YearMonth month, ZoneId zone) {
        return month.atDay(1).atStartOfDay(zone).toInstant().toEpochMilli();
    }

    /** @param monthsBack 0 or 1 */
    MonthSums sums(int monthsBack) {
        int period = SUPPLY_MONTHS + 1 - monthsBack;
        MonthSums sums = new MonthSums(
                new HashMap<>(),
                new HashMap<>(),
                new HashMap<>(),
                alertRepository.countsBetween(bounds.get(period - 1), bounds.get(period)));
        for (MonthlyCheckCount one : monthlyCheckQueries.byCountry(month.minusMonths(monthsBack))) {
            sums.markets().put(one.name(), new Scans(one.checks(), one.items(), 0));
        }
        for (MonthlyCheckCount one : monthlyCheckQueries.byBatch(month.minusMonths(monthsBack))) {
            sums.products()
                    .merge(
                            productsOfBatches.getOrDefault(one.name(), ""),
                            new Scans(one.checks(), one.items(), 0),
                            Scans::plus);
        }
        sums.alerts()
                .openedByPartner()
                .forEach((party, cases) -> sums.partners().put(party, new PartnerTrade(0, 0, cases)));
        monthUnsealingReader
                .unsoldByPartner(month.minusMonths(monthsBack), zone)
                .forEach((party, opened) ->
                        sums.partners().merge(party, new PartnerTrade(0, opened, 0), PartnerTrade::plus));
        for (MovedItemCounts one : moved) {
            if (one.period() <= period && one.period() > period - SUPPLY_MONTHS) {
                addSupply(sums, one);
            }
            if (one.period() == period && Set.of("ship", "sell").contains(one.act())) {
                PartnerTrade trade = one.act().equals("ship")
                        ? new PartnerTrade(one.items(), 0, 0)
                        : new PartnerTrade(0, one.items(), 0);
                sums.partners().merge(one.subject(), trade, PartnerTrade::plus);
            }
        }
        return sums;
    }

    private void addSupply(MonthSums sums, MovedItemCounts one) {
        Scans supply = new Scans(0, 0, one.items());
        String territory = destinations.getOrDefault(one.subject(), "");
        // a partner of one country may record nothing; for one of several, only its receipt tells the market
        String area = switch (one.act()) {
            case "ship" -> territory;
            case "receive" -> territory.isEmpty() ? one.country() : "";
            default -> one.country();
        };
        if (one.act().equals("release")) {
            sums.products().merge(one.subject(), supply, Scans::plus);
        } else if (one.act().equals("back") && !territory.isEmpty()) {
            sums.markets().merge(territory.substring(0, 2), new Scans(0, 0, -one.items()), Scans::plus);
        } else if (one.byBrand() && !area.isEmpty()) {
            sums.markets().merge(area.substring(0, 2), supply, Scans::plus);
        }
    }

    /** Holds what each {@link MonthlyReportReader} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final AlertRepository alertRepository;
        private final MonthlyCheckQueries monthlyCheckQueries;
        private final DeliveryStateQueries.Factory arrivalQueriesFactory;
        private final MonthUnsealingReader monthUnsealingReader;
        private final ItemHistoryQueries itemHistoryQueries;
        private final StockQueries stockQueries;

        @Inject
        Factory(
                AlertRepository alertRepository,
                MonthlyCheckQueries monthlyCheckQueries,
                DeliveryStateQueries.Factory arrivalQueriesFactory,
                MonthUnsealingReader monthUnsealingReader,
                ItemHistoryQueries itemHistoryQueries,
                StockQueries stockQueries) {
            this.alertRepository = alertRepository;
            this.monthlyCheckQueries = monthlyCheckQueries;
            this.arrivalQueriesFactory = arrivalQueriesFactory;
            this.monthUnsealingReader = monthUnsealingReader;
            this.itemHistoryQueries = itemHistoryQueries;
            this.stockQueries = stockQueries;
        }

        MonthlyReportReader create(YearMonth month, ZoneId zone) {
            return new MonthlyReportReader(
                    alertRepository,
                    monthlyCheckQueries,
                    arrivalQueriesFactory,
                    stockQueries,
                    monthUnsealingReader,
                    itemHistoryQueries,
                    month,
                    zone);
        }
    }
}
