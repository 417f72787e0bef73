package com.jitrace.app.insight.numbers;

import com.jitrace.app.goods.catalogue.Price;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.Texts;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Twelve months of a brand's trade, as its overview and its monthly report show them.
 *
 * @param total with the stock of now
 * @param months all twelve, oldest first
 * @param best the dealers that have sold most, without diversion
 * @param worst those with most diverted items, then the larger dealers with the smallest share sold
 * @param currency empty if no product has a price
 * @param complete false while the figures are being computed again after an upgrade
 */
public record BusinessSummary(
        Measures total,
        List<Month> months,
        List<Dealer> best,
        List<Dealer> worst,
        Optional<Currency> currency,
        boolean complete) {
    public record Month(YearMonth month, Measures measures) {}

    public record Dealer(PartyId party, String name, Measures measures) {}

    /**
     * One of the figures at the top, in words.
     *
     * @param id shipped, sold, opened or diverted
     */
    public record KeyFigure(String id, String title, String figure, String detail) {}

    /** One measure for each month, as values if the brand has prices, and else as items. */
    public record Series(String id, String title, List<Long> amounts) {}

    public boolean isEmpty() {
        return total.equals(Measures.NONE);
    }

    public boolean isPriced() {
        return currency.isPresent();
    }

    /**
     * The monthly report and its PDF show these too, so each must be of the summary's twelve months. A brand whose goods are never opened has no
     * opening rate.
     */
    public List<KeyFigure> keyFigures(Texts text) {
        List<KeyFigure> figures = new ArrayList<>();
        figures.add(new KeyFigure(
                "shipped",
                text.say(isPriced() ? "measure.shipped-value" : "measure.net-shipped"),
                amount(total.shippedValue(), total.netShipped(), text),
                text.say("summary.shipped", total.shipped(), total.returned())));
        figures.add(new KeyFigure(
                "sold", text.say("stage.sold"), number(total.sold(), text), share(total.soldRate(), text)));
        if (total.opened() > 0) {
            figures.add(new KeyFigure(
                    "opened",
                    text.say("measure.opening-rate"),
                    total.openingRate().written(text),
                    text.say("summary.opened", total.opened())));
        }
        figures.add(new KeyFigure(
                "diverted",
                text.say(isPriced() ? "measure.diverted-value" : "measure.diverted"),
                amount(total.divertedValue(), total.diverted(), text),
                text.say("summary.diverted", total.diverted())));
        return figures;
    }

    public List<Series> series(Texts text) {
        return List.of(
                series(
                        "shipped",
                        text.say("measure.net-shipped"),
                        row -> isPriced() ? row.shippedValue().longValue() : row.netShipped()),
                series(
                        "sold",
                        text.say("stage.sold"),
                        row -> isPriced() ? row.soldValue().longValue() : row.sold()),
                series(
                        "diverted",
                        text.say("measure.diverted"),
                        row -> isPriced() ? row.divertedValue().longValue() : row.diverted()));
    }

    public List<String> monthNames(Texts text) {
        DateTimeFormatter format =
                DateTimeFormatter.ofPattern("LLL", text.language().locale());
        return months.stream().map(month -> format.format(month.month())).toList();
    }

    /** The chart's title, with its unit. */
    public String chartTitle(Texts text) {
        return currency.map(money -> text.say(
                        "summary.chart-in", money.getDisplayName(text.language().locale())))
                .orElseGet(() -> text.say("summary.chart-in-items"));
    }

    /** What the figures leave out, or "". */
    public String caveat(Texts text) {
        if (!complete) {
            return text.say("summary.incomplete");
        }
        return isPriced() && total.shippedWithoutPrice() > 0
                ? text.say("summary.without-price", total.shippedWithoutPrice())
                : "";
    }

    private Series series(String id, String title, ToLongFunction<Measures> amount) {
        return new Series(
                id,
                title,
                months.stream()
                        .map(month -> amount.applyAsLong(month.measures()))
                        .toList());
    }

    private String amount(BigDecimal value, long items, Texts text) {
        return currency.map(money ->
                        new Price(value, money).writtenWhole(text.language().locale()))
                .orElseGet(() -> number(items, text));
    }

    private static String share(Rate rate, Texts text) {
        return rate.shipped() > 0 ? text.say("summary.of-shipped", rate.written(text)) : "";
    }

    private static String number(long items, Texts text) {
        return NumberFormat.getIntegerInstance(text.language().locale()).format(items);
    }
}
