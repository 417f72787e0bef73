package com.jitrace.app.insight.numbers;

import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;

/**
 * The one answer to who holds goods, who has sold them, and how many: every page, report and REST answer with such figures reads them here. It
 * works in the caller's transaction on the organisation's database, and the caller has checked the right to read.
 */
@Dependent
public class StockAndSalesBook {
    /** The measures that are read together. */
    public enum Part {
        /** Shipped, passed on, returned, sold and opened, with their values. */
        TRADE,
        /** In stock, on the way and late. */
        STOCK,
        /** Checks and checked items. It reads a row for each checked item, so it takes longest. */
        CHECKS,
        DIVERSION
    }

    private final GoodsMeasureQueries goodsMeasureQueries;
    private final CheckMeasureQueries checkMeasureQueries;
    private final QueryCache cache;

    @Inject
    StockAndSalesBook(
            GoodsMeasureQueries goodsMeasureQueries, CheckMeasureQueries checkMeasureQueries, QueryCache cache) {
        this.goodsMeasureQueries = goodsMeasureQueries;
        this.checkMeasureQueries = checkMeasureQueries;
        this.cache = cache;
    }

    /** The rows that have a figure, by the names that {@link BookGrouping} describes. */
    public Map<String, Measures> read(BookSelection selection, Part... parts) {
        // an open page is renewed only once for a change at another web node
        cache.recheck();
        Map<String, Measures> rows = new HashMap<>();
        for (Part part : parts) {
            read(selection, part).forEach((name, measures) -> rows.merge(name, measures, Measures::plus));
        }
        rows.values().removeIf(Measures.NONE::equals);
        return rows;
    }

    private Map<String, Measures> read(BookSelection selection, Part part) {
        return switch (part) {
            case TRADE -> goodsMeasureQueries.trade(selection);
            case STOCK -> goodsMeasureQueries.stock(selection);
            case CHECKS -> checkMeasureQueries.read(selection);
            case DIVERSION -> goodsMeasureQueries.diversions(selection);
        };
    }
}
