package com.jitrace.pack.wine;

import static com.jitrace.pack.wine.WineFields.AROMA;
import static com.jitrace.pack.wine.WineFields.BOTTLED_ON;
import static com.jitrace.pack.wine.WineFields.CARBOHYDRATE;
import static com.jitrace.pack.wine.WineFields.HOURS;
import static com.jitrace.pack.wine.WineFields.KIND;
import static com.jitrace.pack.wine.WineFields.MARKETS;
import static com.jitrace.pack.wine.WineFields.OPEN;
import static com.jitrace.pack.wine.WineFields.PROCESS;
import static com.jitrace.pack.wine.WineFields.STANDARD;
import static com.jitrace.pack.wine.WineFields.STORE;
import static com.jitrace.pack.wine.WineFields.SUGARS;
import static com.jitrace.pack.wine.WineFields.TEMPERATURE;
import static com.jitrace.pack.wine.WineFields.VINTAGE;
import static com.jitrace.pack.wine.WineFields.WARM_ABOVE;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges products, and what the rules in pack.json cannot say about steps. */
final class WineRules {
    static final String VINTAGE_AFTER_BOTTLING = "wine.vintage-after-bottling";

    private static final BigDecimal WARM_CELSIUS_DEFAULT = BigDecimal.valueOf(25);
    private static final long WARM_HOURS_MAX = 24;

    private WineRules() {}

    static List<Problem> problems(Values product) {
        List<Problem> found = new ArrayList<>();
        int vintage = product.number(VINTAGE).map(BigDecimal::intValue).orElse(0);
        if (product.day(BOTTLED_ON).filter(day -> day.getYear() < vintage).isPresent()) {
            found.add(Problem.of(VINTAGE.id(), VINTAGE_AFTER_BOTTLING));
        }
        if (isBaijiu(product) && !product.is(KIND, "spirit")) {
            found.add(Problem.of(KIND.id(), "wine.baijiu-is-spirit"));
        }
        if (product.is(PROCESS, "solid") && product.text(STANDARD).orElse("").matches("GB/T ?2082[12].*")) {
            found.add(Problem.of(STANDARD.id(), "wine.not-solid-state"));
        }
        if (product.number(SUGARS)
                .filter(sugars -> sugars.compareTo(product.number(CARBOHYDRATE).orElse(sugars)) > 0)
                .isPresent()) {
            found.add(Problem.of(SUGARS.id(), "wine.sugars-above-carbohydrate"));
        }
        return found;
    }

    static List<Finding> check(ProcessStep step, ItemContext item) {
        boolean traded =
                step.is(Act.SELL) || step.to().filter(to -> !to.isBrand()).isPresent();
        List<Finding> found = new ArrayList<>();
        if (traded || step.is(STORE)) {
            heat(item, Stream.concat(item.steps().stream(), Stream.of(step)).toList())
                    .ifPresent(found::add);
        }
        otherMarket(step, item).ifPresent(found::add);
        return found;
    }

    static List<Finding> react(ProcessStep step, ItemContext item) {
        if (step.is(OPEN) && item.steps(OPEN.id()).size() > 1) {
            return List.of(Finding.warn("wine.opened-again"));
        }
        boolean warmBefore = heat(
                        item, item.steps().subList(0, Math.max(0, item.steps().size() - 1)))
                .isPresent();
        return warmBefore ? List.of() : heat(item, item.steps()).stream().toList();
    }

    static boolean isBaijiu(Values product) {
        return product.has(AROMA) || product.has(PROCESS);
    }

    static Optional<Finding> heat(ItemContext item, List<ProcessStep> steps) {
        BigDecimal limit = item.settings().number(WARM_ABOVE).orElse(WARM_CELSIUS_DEFAULT);
        long hours = steps.stream()
                .map(ProcessStep::values)
                .filter(values -> values.number(TEMPERATURE).orElse(limit).compareTo(limit) > 0)
                .flatMap(values -> values.number(HOURS).stream())
                .mapToLong(BigDecimal::longValue)
                .sum();
        return hours <= WARM_HOURS_MAX || item.product().values().is(KIND, "spirit")
                ? Optional.empty()
                : Optional.of(
                        Finding.warn("wine.too-warm", new Phrase.Value(WARM_ABOVE, limit.toPlainString()), hours));
    }

    /** Only a sale counts, because goods pass through other countries on their way. */
    static Optional<Finding> otherMarket(ProcessStep step, ItemContext item) {
        return item.lotValues()
                .text(MARKETS)
                .map(markets -> markets.toUpperCase(Locale.ROOT))
                .filter(markets -> step.is(Act.SELL) && !markets.contains(step.country()))
                .map(markets -> Finding.warn("wine.other-market", markets, step.country()));
    }
}
