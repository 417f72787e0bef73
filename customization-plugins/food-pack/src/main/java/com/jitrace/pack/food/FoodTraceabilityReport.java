package com.jitrace.pack.food;

import static com.jitrace.pack.food.FoodFields.COOL;
import static com.jitrace.pack.food.FoodFields.DOCUMENT;
import static com.jitrace.pack.food.FoodFields.LOT_SOURCE;
import static com.jitrace.pack.food.FoodFields.NET_QUANTITY;
import static com.jitrace.pack.food.FoodFields.TEMPERATURE;

import com.jitrace.spi.Act;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** A sortable row for each cooling, shipment and receipt, after 21 CFR 1.1340 and 1.1345. */
final class FoodTraceabilityReport {
    static final Report REPORT = new Report(
            "traceability",
            "food.report.traceability",
            List.of(
                    "food.column.step",
                    "food.column.day",
                    "food.column.lot",
                    "food.column.product",
                    "food.column.gtin",
                    "food.column.count",
                    "food.net-quantity",
                    "food.column.from",
                    "food.column.by",
                    "food.column.region",
                    "food.column.city",
                    "food.column.to",
                    "food.lot-source",
                    "food.document",
                    "food.temperature",
                    "food.column.items"));

    private FoodTraceabilityReport() {}

    static List<List<Phrase>> rows(ProcessStep step, ItemContext item, Report.Goods goods) {
        if (!step.is(Act.SHIP) && !step.is(Act.RECEIVE) && !step.is(COOL)) {
            return List.of();
        }
        String sender = step.is(Act.RECEIVE)
                ? item.last(Act.SHIP.id()).map(shipment -> shipment.by().name()).orElse("")
                : "";
        return List.of(List.of(
                Phrase.key("food.step." + step.name()),
                Phrase.of(LocalDate.ofInstant(step.at(), ZoneOffset.UTC)),
                Phrase.of(item.lot().map(ItemContext.Lot::label).orElse("")),
                Phrase.of(item.product().name()),
                Phrase.of(item.product().gtin()),
                Phrase.of(goods.count()),
                Phrase.value(NET_QUANTITY, item.product().values()),
                Phrase.of(sender),
                Phrase.of(step.by().name()),
                Phrase.of(step.region()),
                Phrase.of(step.city()),
                Phrase.of(step.to().map(ProcessStep.Party::name).orElse("")),
                Phrase.value(LOT_SOURCE, item.lotValues()),
                Phrase.value(DOCUMENT, step.values()),
                Phrase.value(TEMPERATURE, step.values()),
                Phrase.of(goods.name())));
    }
}
