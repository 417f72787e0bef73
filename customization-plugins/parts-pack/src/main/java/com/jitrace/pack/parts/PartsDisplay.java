package com.jitrace.pack.parts;

import static com.jitrace.pack.parts.PartsFields.APPROVAL;
import static com.jitrace.pack.parts.PartsFields.DATE_CODE;
import static com.jitrace.pack.parts.PartsFields.HEAT;
import static com.jitrace.pack.parts.PartsFields.MSL;
import static com.jitrace.pack.parts.PartsFields.PART_NUMBER;
import static com.jitrace.pack.parts.PartsFields.RESULT;
import static com.jitrace.pack.parts.PartsFields.REVISION;
import static com.jitrace.pack.parts.PartsFields.SAFETY_CLASS;
import static com.jitrace.pack.parts.PartsFields.TEST;
import static com.jitrace.pack.parts.PartsFields.TORQUE;
import static com.jitrace.pack.parts.PartsFields.TORQUE_MAX;
import static com.jitrace.pack.parts.PartsFields.TORQUE_MIN;
import static com.jitrace.pack.parts.PartsFields.TRACEABILITY_LEVEL;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/** What a buyer or fitter reads about a part on the page and on the label. */
final class PartsDisplay {
    private PartsDisplay() {}

    static List<Finding> reasons(ItemContext item) {
        return item.last("take-out").isPresent() ? List.of(Finding.warn("parts.verdict.used")) : List.of();
    }

    static List<Section> sections(ItemContext item) {
        List<List<Phrase>> tests = item.steps(TEST.id()).stream()
                .map(step -> List.of(
                        Phrase.of(LocalDate.ofInstant(step.at(), ZoneOffset.UTC)),
                        Phrase.value(RESULT, step.values()),
                        Phrase.value(TORQUE, step.values())))
                .toList();
        return List.of(
                Section.of(
                        "parts.section",
                        Section.Rows.of(
                                item.product().values(),
                                List.of(
                                        PART_NUMBER,
                                        REVISION,
                                        SAFETY_CLASS,
                                        APPROVAL,
                                        TRACEABILITY_LEVEL,
                                        MSL,
                                        TORQUE_MIN,
                                        TORQUE_MAX)),
                        Section.Rows.of(item.lotValues(), List.of(DATE_CODE, HEAT))),
                Section.of(
                        "parts.section.tests",
                        new Section.Table(List.of("parts.column.day", RESULT.labelKey(), TORQUE.labelKey()), tests)));
    }

    static List<Phrase> labelLines(Values product) {
        return Stream.of(PART_NUMBER, REVISION, MSL)
                .filter(product::has)
                .<Phrase>map(field -> Phrase.key("parts.label." + field.id(), Phrase.value(field, product)))
                .toList();
    }
}
