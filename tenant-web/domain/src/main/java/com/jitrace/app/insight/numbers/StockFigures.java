package com.jitrace.app.insight.numbers;

/** Numbers of items: now in stock, on the way and late among those; sold and checks within a period. */
public record StockFigures(long stock, long onTheWay, long late, long sold, long checks) {
    public static final StockFigures NONE = new StockFigures(0, 0, 0, 0, 0);

    public StockFigures plus(StockFigures more) {
        return new StockFigures(
                stock + more.stock, onTheWay + more.onTheWay, late + more.late, sold + more.sold, checks + more.checks);
    }

    public long items() {
        return stock + onTheWay + sold;
    }
}
