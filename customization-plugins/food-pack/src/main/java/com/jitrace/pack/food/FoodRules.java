package com.jitrace.pack.food;

import static com.jitrace.pack.food.FoodFields.INSPECT;
import static com.jitrace.pack.food.FoodFields.RESULT;
import static com.jitrace.pack.food.FoodFields.STORAGE_MAX;
import static com.jitrace.pack.food.FoodFields.STORAGE_MIN;
import static com.jitrace.pack.food.FoodFields.TEMPERATURE;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Judges products, and the cold chain, which the rules in pack.json cannot add up. A receipt is never stopped, because the goods are there. */
final class FoodRules {
    private FoodRules() {}

    static List<Problem> problems(Values product) {
        return product
                .number(STORAGE_MIN)
                .filter(lowest -> lowest.compareTo(product.number(STORAGE_MAX).orElse(lowest)) > 0)
                .stream()
                .map(lowest -> Problem.of(STORAGE_MIN.id(), "food.range-reversed"))
                .toList();
    }

    static List<Finding> check(ProcessStep step, ItemContext item) {
        boolean concerned = switch (step.name()) {
            case "ship", "receive", "sell" -> true;
            case "cool", "measure" -> !step.values().byId().isEmpty();
            default -> false;
        };
        return concerned && !isRejected(item) ? coldChain(step, item) : List.of();
    }

    /** The brand hears of a change for the worse once, not with each later reading. */
    static List<Finding> react(ProcessStep step, ItemContext item) {
        ColdChain before = ColdChain.of(
                item, item.steps().subList(0, Math.max(0, item.steps().size() - 1)));
        ColdChain after = ColdChain.of(item, item.steps());
        List<Finding> found = new ArrayList<>();
        if (after.isBroken() && !before.isBroken()) {
            found.add(new Finding(Finding.Severity.WARN, broken(after)));
        } else if (before.openExcursion().isEmpty()) {
            after.openExcursion().map(FoodRules::excursion).ifPresent(found::add);
        }
        if (step.values().is(RESULT, "unfit")) {
            found.add(Finding.warn("food.rejected"));
        }
        return found;
    }

    private static boolean isRejected(ItemContext item) {
        return item.last(INSPECT.id())
                .filter(step -> step.values().is(RESULT, "unfit"))
                .isPresent();
    }

    private static List<Finding> coldChain(ProcessStep step, ItemContext item) {
        ColdChain chain = ColdChain.of(
                item, Stream.concat(item.steps().stream(), Stream.of(step)).toList());
        return chain.isBroken()
                ? List.of(new Finding(severity(step), broken(chain)))
                : chain.openExcursion().map(FoodRules::excursion).stream().toList();
    }

    /** Only steps towards the consumer are stopped. */
    private static Finding.Severity severity(ProcessStep step) {
        return step.is(Act.SELL) || step.to().filter(to -> !to.isBrand()).isPresent()
                ? Finding.Severity.STOP
                : Finding.Severity.WARN;
    }

    private static Phrase.Key broken(ColdChain chain) {
        return Phrase.key(
                "food.cold-chain-broken",
                chain.outside().toMinutes(),
                chain.tolerated().toMinutes());
    }

    private static Finding excursion(ProcessStep reading) {
        return Finding.warn("food.excursion", Phrase.value(TEMPERATURE, reading.values()));
    }
}
