package com.jitrace.pack.luxury;

import static com.jitrace.pack.luxury.LuxuryFields.APPRAISE;
import static com.jitrace.pack.luxury.LuxuryFields.CONDITION;
import static com.jitrace.pack.luxury.LuxuryFields.JOB;
import static com.jitrace.pack.luxury.LuxuryFields.PARTS;
import static com.jitrace.pack.luxury.LuxuryFields.REFERENCE;
import static com.jitrace.pack.luxury.LuxuryFields.REPAIR;
import static com.jitrace.pack.luxury.LuxuryFields.WORK;

import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** A row for each repair and appraisal. */
final class RepairAndAppraisalReport {
    static final Report REPORT = new Report(
            "service",
            "luxury.report.service",
            List.of(
                    "luxury.column.day",
                    "luxury.column.step",
                    "luxury.column.product",
                    "luxury.reference",
                    "luxury.column.items",
                    "luxury.column.by",
                    "luxury.column.region",
                    "luxury.job",
                    "luxury.work",
                    "luxury.parts",
                    "luxury.condition"));

    private RepairAndAppraisalReport() {}

    static List<List<Phrase>> rows(ProcessStep step, ItemContext item, Report.Goods goods) {
        if (!step.is(REPAIR) && !step.is(APPRAISE)) {
            return List.of();
        }
        return List.of(List.of(
                Phrase.of(LocalDate.ofInstant(step.at(), ZoneOffset.UTC)),
                Phrase.key("luxury.step." + step.name()),
                Phrase.of(item.product().name()),
                Phrase.value(REFERENCE, item.product().values()),
                Phrase.of(goods.name()),
                Phrase.of(step.by().name()),
                Phrase.of(step.region()),
                Phrase.value(JOB, step.values()),
                Phrase.value(WORK, step.values()),
                Phrase.value(PARTS, step.values()),
                Phrase.value(CONDITION, step.values())));
    }
}
