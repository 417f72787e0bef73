package com.jitrace.app.insight.numbers;

import com.jitrace.app.goods.catalogue.Price;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** One row of the book of stock and sales. Stock is as of now, and all else is of a period. */
public record Measures(Map<Measure, Long> amounts) {
    public static final Measures NONE = new Measures(Map.of());

    public Measures {
        amounts = amounts.entrySet().stream()
                .filter(amount -> amount.getValue() != 0)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public Measures plus(Measures more) {
        Map<Measure, Long> sums = new HashMap<>(amounts);
        more.amounts.forEach((measure, amount) -> sums.merge(measure, amount, Long::sum));
        return new Measures(sums);
    }

    public Measures plus(Measure measure, long amount) {
        return plus(new Measures(Map.of(measure, amount)));
    }

    public long of(Measure measure) {
        return amounts.getOrDefault(measure, 0L);
    }

    public long shipped() {
        return of(Measure.SHIPPED);
    }

    public long passedOn() {
        return of(Measure.PASSED_ON);
    }

    public long returned() {
        return of(Measure.RETURNED);
    }

    public long sold() {
        return of(Measure.SOLD);
    }

    public long opened() {
        return of(Measure.OPENED);
    }

    public long stock() {
        return of(Measure.IN_STOCK);
    }

    public long onTheWay() {
        return of(Measure.ON_THE_WAY);
    }

    public long late() {
        return of(Measure.LATE);
    }

    public long checks() {
        return of(Measure.CHECKS);
    }

    public long checked() {
        return of(Measure.CHECKED);
    }

    public long diverted() {
        return of(Measure.DIVERTED);
    }

    public long shippedWithoutPrice() {
        return of(Measure.SHIPPED_WITHOUT_PRICE);
    }

    public BigDecimal shippedValue() {
        return Price.ofHundredths(of(Measure.SHIPPED_VALUE));
    }

    public BigDecimal soldValue() {
        return Price.ofHundredths(of(Measure.SOLD_VALUE));
    }

    public BigDecimal divertedValue() {
        return Price.ofHundredths(of(Measure.DIVERTED_VALUE));
    }

    /** What was shipped, and was neither passed on nor returned. It is the base of every rate. */
    public long netShipped() {
        return shipped() - passedOn() - returned();
    }

    public Rate openingRate() {
        return new Rate(opened(), netShipped());
    }

    public Rate soldRate() {
        return new Rate(sold(), netShipped());
    }

    /** What is in stock, on the way or sold. */
    public long items() {
        return stock() + onTheWay() + sold();
    }
}
