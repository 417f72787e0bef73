package com.jitrace.app.insight.numbers;

/** Numbers of items: now in stock, on the way and late among those; sold and checks within a period. */
public record Figures(long stock, long onTheWay, long late, long sold, long checks) {
    public static final Figures NONE = new Figures(0, 0, 0, 0, 0);

    public Figures plus(Figures more) {
        return new Figures(
                stock + more.stock, onTheWay + more.onTheWay, late + more.late, sold + more.sold, checks + more.checks);
    }

    public long items() {
        return stock + onTheWay + sold;
    }
}
