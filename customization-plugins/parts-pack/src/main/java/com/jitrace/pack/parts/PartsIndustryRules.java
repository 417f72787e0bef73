package com.jitrace.pack.parts;

import static com.jitrace.pack.parts.PartsFields.APPROVAL;
import static com.jitrace.pack.parts.PartsFields.CONCERN;
import static com.jitrace.pack.parts.PartsFields.HOLD;
import static com.jitrace.pack.parts.PartsFields.INTERIM_UNTIL;
import static com.jitrace.pack.parts.PartsFields.RESULT;
import static com.jitrace.pack.parts.PartsFields.SAFETY_CLASS;
import static com.jitrace.pack.parts.PartsFields.TORQUE;
import static com.jitrace.pack.parts.PartsFields.TORQUE_MAX;
import static com.jitrace.pack.parts.PartsFields.TORQUE_MIN;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Judges products, and what the rules in pack.json cannot say about steps. */
final class PartsIndustryRules {
    /** FAR 52.246-26. */
    private static final int REPORT_WITHIN_DAYS = 60;

    private PartsIndustryRules() {}

    static List<Problem> problems(Values product) {
        List<Problem> found = new ArrayList<>();
        if (tolerance(product).signum() < 0) {
            found.add(Problem.of(TORQUE_MIN.id(), "parts.range-reversed"));
        }
        if (product.is(APPROVAL, "interim") && !product.has(INTERIM_UNTIL)) {
            found.add(Problem.of(INTERIM_UNTIL.id(), "parts.interim-needs-end"));
        }
        return found;
    }

    static List<Finding> check(ProcessStep step, ItemContext item) {
        if (step.name().equals("build-in")) {
            return Stream.concat(
                            PartUseObjections.age(item).stream(), PartUseObjections.moisture(item, step.at()).stream())
                    .toList();
        }
        return step.values().number(TORQUE).stream()
                .filter(value -> step.values().is(RESULT, "pass")
                        && isNearLimit(value, item.product().values()))
                .map(value -> Finding.warn("parts.near-limit", Phrase.value(TORQUE, step.values())))
                .toList();
    }

    static List<Finding> react(ProcessStep step, ItemContext item) {
        if (step.is(HOLD)) {
            return List.of(Finding.warn("parts.notice.hold", Phrase.value(CONCERN, step.values()), reportDue(step)));
        }
        return step.values().is(RESULT, "fail") && item.product().values().is(SAFETY_CLASS, "critical")
                ? List.of(Finding.stop("parts.test-failed"))
                : List.of();
    }

    static LocalDate reportDue(ProcessStep hold) {
        return LocalDate.ofInstant(hold.at(), ZoneOffset.UTC).plusDays(REPORT_WITHIN_DAYS);
    }

    private static boolean isNearLimit(BigDecimal value, Values product) {
        BigDecimal margin = value.subtract(product.number(TORQUE_MIN).orElse(value))
                .min(product.number(TORQUE_MAX).orElse(value).subtract(value));
        return margin.signum() >= 0 && margin.compareTo(tolerance(product).movePointLeft(1)) < 0;
    }

    /** Zero unless there are two limits. */
    private static BigDecimal tolerance(Values product) {
        return product.number(TORQUE_MAX)
                .flatMap(highest -> product.number(TORQUE_MIN).map(highest::subtract))
                .orElse(BigDecimal.ZERO);
    }
}
