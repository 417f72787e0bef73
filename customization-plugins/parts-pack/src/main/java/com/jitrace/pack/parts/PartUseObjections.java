package com.jitrace.pack.parts;

import static com.jitrace.pack.parts.PartsFields.AGE_MONTHS;
import static com.jitrace.pack.parts.PartsFields.BAKE;
import static com.jitrace.pack.parts.PartsFields.CLEAR;
import static com.jitrace.pack.parts.PartsFields.DATE_CODE;
import static com.jitrace.pack.parts.PartsFields.MSL;
import static com.jitrace.pack.parts.PartsFields.OPEN_BAG;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What speaks against the use of a part. */
final class PartUseObjections {
    /** IPC/JEDEC J-STD-033, at up to 30 °C and 60 % humidity. Level 1 has no limit. */
    private static final Map<String, Integer> FLOOR_LIFE_HOURS =
            Map.of("2", 8760, "2a", 672, "3", 168, "4", 72, "5", 48, "5a", 24);

    private PartUseObjections() {}

    /** Only the brand lifts a hold, but a partner's step can reach the chain through another installation. */
    static ItemContext withoutPartnersClearings(ItemContext item) {
        List<ProcessStep> counted = item.steps().stream()
                .filter(step -> !step.is(CLEAR) || step.by().isBrand())
                .toList();
        return new ItemContext(
                item.product(),
                item.lot(),
                item.status(),
                item.flags(),
                counted,
                item.passport(),
                item.settings(),
                item.now(),
                item.today());
    }

    /** The time runs from the last baking, or else from the first opening. */
    static Optional<Finding> moisture(ItemContext item, Instant at) {
        Optional<Instant> since = item.last(BAKE.id())
                .or(() -> item.steps(OPEN_BAG.id()).stream().findFirst())
                .map(ProcessStep::at);
        return item.product()
                .values()
                .text(MSL)
                .map(FLOOR_LIFE_HOURS::get)
                .filter(hours -> since.orElse(at).plus(Duration.ofHours(hours)).isBefore(at))
                .map(hours -> Finding.stop("parts.floor-life", hours));
    }

    static Optional<Finding> age(ItemContext item) {
        Optional<LocalDate> made = item.lotValues()
                .text(DATE_CODE)
                .map(code -> monday(code, item.today()))
                .or(() -> item.lot().flatMap(ItemContext.Lot::made));
        return item.settings()
                .number(AGE_MONTHS)
                .flatMap(months -> made.isEmpty()
                        ? Optional.of(Finding.warn("parts.age-unknown"))
                        : made.filter(day -> day.plusMonths(months.longValue()).isBefore(item.today()))
                                .map(day -> Finding.stop("parts.too-old", months)));
    }

    /** 4 January is always in the first ISO week. A year after the next one means the last century. */
    private static LocalDate monday(String dateCode, LocalDate today) {
        int year = 2000 + Integer.parseInt(dateCode.substring(0, 2));
        return LocalDate.of(year > today.getYear() + 1 ? year - 100 : year, 1, 4)
                .with(DayOfWeek.MONDAY)
                .plusWeeks(Long.parseLong(dateCode.substring(2)) - 1);
    }
}
