package com.jitrace.app.insight.numbers;

/** Numbers of items: now in stock, on the way and late among those; sold and checks within a period. */
public record StockCounts(long stock, long onTheWay, long late, long sold, long checks) {
    public static final StockCounts NONE = new StockCounts(0, 0, 0, 0, 0);

    public StockCounts plus(StockCounts more) {
        return new StockCounts(
                stock + more.stock, onTheWay + more.onTheWay, late + more.late, sold + more.sold, checks + more.checks);
    }

    public long items() {
        return stock + onTheWay + sold;
    }
}
