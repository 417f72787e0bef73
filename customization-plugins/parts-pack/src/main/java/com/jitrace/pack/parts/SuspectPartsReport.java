package com.jitrace.pack.parts;

import static com.jitrace.pack.parts.PartsFields.CLEAR;
import static com.jitrace.pack.parts.PartsFields.CONCERN;
import static com.jitrace.pack.parts.PartsFields.DATE_CODE;
import static com.jitrace.pack.parts.PartsFields.EVIDENCE;
import static com.jitrace.pack.parts.PartsFields.HOLD;
import static com.jitrace.pack.parts.PartsFields.PART_NUMBER;
import static com.jitrace.pack.parts.PartsFields.SOURCE;

import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Each quality hold and its lifting, with the facts for a report to a customer or to GIDEP. */
final class SuspectPartsReport {
    static final Report REPORT = new Report(
            "suspects",
            "parts.report.suspects",
            List.of(
                    "parts.column.day",
                    "parts.column.step",
                    "parts.concern",
                    "parts.part-number",
                    "parts.column.product",
                    "parts.column.lot",
                    "parts.date-code",
                    "parts.column.count",
                    "parts.column.items",
                    "parts.source",
                    "parts.evidence",
                    "parts.column.by",
                    "parts.column.due"));

    private SuspectPartsReport() {}

    static List<List<Phrase>> rows(ProcessStep step, ItemContext item, Report.Goods goods) {
        if (!step.is(HOLD) && !step.is(CLEAR)) {
            return List.of();
        }
        return List.of(List.of(
                Phrase.of(LocalDate.ofInstant(step.at(), ZoneOffset.UTC)),
                Phrase.key("parts.step." + step.name()),
                Phrase.value(CONCERN, step.values()),
                Phrase.value(PART_NUMBER, item.product().values()),
                Phrase.of(item.product().name()),
                Phrase.of(item.lot().map(ItemContext.Lot::label).orElse("")),
                Phrase.value(DATE_CODE, item.lotValues()),
                Phrase.of(goods.count()),
                Phrase.of(goods.name()),
                Phrase.value(SOURCE, step.values()),
                Phrase.value(EVIDENCE, step.values()),
                Phrase.of(step.by().name()),
                Phrase.of(step.is(HOLD) ? PartsIndustryRules.reportDue(step) : "")));
    }
}
