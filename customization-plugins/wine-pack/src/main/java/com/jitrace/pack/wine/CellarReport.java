package com.jitrace.pack.wine;

import static com.jitrace.pack.wine.WineFields.ALCOHOL;
import static com.jitrace.pack.wine.WineFields.EXCISE;
import static com.jitrace.pack.wine.WineFields.VINTAGE;
import static com.jitrace.pack.wine.WineFields.VOLUME;

import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What came into trade, moved and left it, in litres and in litres of pure alcohol. */
final class CellarReport {
    static final Report REPORT = new Report(
            "cellar",
            "wine.report.cellar",
            List.of(
                    "wine.column.day",
                    "wine.column.step",
                    "wine.column.product",
                    "wine.column.gtin",
                    "wine.vintage",
                    "wine.column.lot",
                    "wine.column.count",
                    "wine.column.litres",
                    "wine.column.pure-alcohol",
                    "wine.column.by",
                    "wine.column.to",
                    "wine.column.region",
                    "wine.excise"));

    private CellarReport() {}

    static List<List<Phrase>> rows(ProcessStep step, ItemContext item, Report.Goods goods) {
        if (!Set.of("release", "ship", "sell", "return", "destroy").contains(step.name())) {
            return List.of();
        }
        Values product = item.product().values();
        Optional<BigDecimal> litres = product.number(VOLUME)
                .map(millilitres ->
                        millilitres.multiply(BigDecimal.valueOf(goods.count())).movePointLeft(3));
        Optional<BigDecimal> pure = litres.flatMap(all ->
                product.number(ALCOHOL).map(percent -> all.multiply(percent).movePointLeft(2)));
        return List.of(List.of(
                Phrase.of(LocalDate.ofInstant(step.at(), ZoneOffset.UTC)),
                Phrase.key("wine.step." + step.name()),
                Phrase.of(item.product().name()),
                Phrase.of(item.product().gtin()),
                Phrase.value(VINTAGE, item.product().values()),
                Phrase.of(item.lot().map(ItemContext.Lot::label).orElse("")),
                Phrase.of(goods.count()),
                cell(litres),
                cell(pure),
                Phrase.of(step.by().name()),
                Phrase.of(step.to().map(ProcessStep.Party::name).orElse("")),
                Phrase.of(step.region()),
                Phrase.value(EXCISE, step.values())));
    }

    private static Phrase cell(Optional<BigDecimal> number) {
        return number.map(BigDecimal::stripTrailingZeros).map(Phrase::of).orElse(Phrase.of(""));
    }
}
