package com.jitrace.pack.pharma;

import static com.jitrace.pack.pharma.PharmaFields.FORM;
import static com.jitrace.pack.pharma.PharmaFields.NATIONAL_NUMBER;
import static com.jitrace.pack.pharma.PharmaFields.ORDER;
import static com.jitrace.pack.pharma.PharmaFields.PACK_SIZE;
import static com.jitrace.pack.pharma.PharmaFields.STRENGTH;

import com.jitrace.spi.Act;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** A row for each shipment, modelled on the transaction information of the US Drug Supply Chain Security Act. */
final class DrugShipmentReport {
    static final Report REPORT = new Report(
            "transactions",
            "pharma.report.transactions",
            List.of(
                    "pharma.column.day",
                    "pharma.order",
                    "pharma.column.product",
                    "pharma.column.gtin",
                    "pharma.national-number",
                    "pharma.strength",
                    "pharma.form",
                    "pharma.pack-size",
                    "pharma.column.lot",
                    "pharma.column.expires",
                    "pharma.column.count",
                    "pharma.column.items",
                    "pharma.column.by",
                    "pharma.column.to"));

    private DrugShipmentReport() {}

    static List<List<Phrase>> rows(ProcessStep step, ItemContext item, Report.Goods goods) {
        if (!step.is(Act.SHIP)) {
            return List.of();
        }
        return List.of(List.of(
                Phrase.of(LocalDate.ofInstant(step.at(), ZoneOffset.UTC)),
                Phrase.value(ORDER, step.values()),
                Phrase.of(item.product().name()),
                Phrase.of(item.product().gtin()),
                Phrase.value(NATIONAL_NUMBER, item.product().values()),
                Phrase.value(STRENGTH, item.product().values()),
                Phrase.value(FORM, item.product().values()),
                Phrase.value(PACK_SIZE, item.product().values()),
                Phrase.of(item.lot().map(ItemContext.Lot::label).orElse("")),
                item.lot().flatMap(ItemContext.Lot::expires).map(Phrase::of).orElse(Phrase.of("")),
                Phrase.of(goods.count()),
                Phrase.of(goods.name()),
                Phrase.of(step.by().name()),
                Phrase.of(step.to().map(ProcessStep.Party::name).orElse(""))));
    }
}
