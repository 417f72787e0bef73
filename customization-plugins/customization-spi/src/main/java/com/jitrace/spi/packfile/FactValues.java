package com.jitrace.spi.packfile;

import com.jitrace.spi.Act;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.StepHistory;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The values of the facts for one item and, except beside a verdict, the step that is being recorded. */
final class FactValues {
    private static final BigDecimal DAY_MILLIS =
            BigDecimal.valueOf(Duration.ofDays(1).toMillis());
    private static final int DAY_DECIMALS = 9;

    private final PackFile file;
    private final Facts facts;
    private final Optional<ProcessStep> step;
    private final ItemContext item;
    private final Circumstances circumstances;
    private final Map<String, List<String>> known = new HashMap<>();

    FactValues(PackFile file, Facts facts, Optional<ProcessStep> step, ItemContext item, Circumstances circumstances) {
        this.file = file;
        this.facts = facts;
        this.step = step;
        this.item = item;
        this.circumstances = circumstances;
    }

    boolean fires(RuleDefinition rule) {
        return holdAll(rule.when()) && (rule.require().isEmpty() || !holdAll(rule.require()));
    }

    private boolean holdAll(List<Condition> rows) {
        for (Condition row : rows) {
            if (!row.operator().holds(fact(row.fact()).type(), of(row.fact()), of(row.operand()))) {
                return false;
            }
        }
        return true;
    }

    Fact fact(String name) {
        return facts.find(name).orElseThrow(() -> new IllegalArgumentException("no such fact: " + name));
    }

    /** Empty when the value is missing. */
    List<String> of(String name) {
        List<String> values = known.get(name);
        if (values == null) {
            values = read(fact(name));
            known.put(name, values);
        }
        return values;
    }

    private List<String> of(Operand operand) {
        return switch (operand) {
            case Operand.Constants constants -> constants.values();
            case Operand.OfFact other -> of(other.fact());
        };
    }

    private List<String> read(Fact fact) {
        String key = fact.key();
        return switch (fact.scope()) {
            case PRODUCT -> value(item.product().values(), key);
            case LOT -> value(item.lotValues(), key);
            case SETTING -> value(item.settings(), key);
            case FILE -> circumstances.files().contains(key) ? List.of(key) : List.of();
            case ITEM -> ofItem(key);
            case STEP -> step.map(present -> ofStep(present, key)).orElse(List.of());
            case LAST -> last(fact.step()).map(last -> ofStep(last, key)).orElse(List.of());
        };
    }

    private List<String> ofItem(String key) {
        Optional<ItemContext.Lot> lot = item.lot();
        return switch (key) {
            case "name" -> text(item.product().name());
            case "gtin" -> text(item.product().gtin());
            case "lot" -> text(lot.map(ItemContext.Lot::label));
            case "made" -> text(lot.flatMap(ItemContext.Lot::made));
            case "expires" -> text(lot.flatMap(ItemContext.Lot::expires));
            case "best-before" -> text(lot.flatMap(ItemContext.Lot::bestBefore));
            case "days-left" ->
                text(lot.flatMap(one -> one.expires().or(one::bestBefore))
                        .map(day -> ChronoUnit.DAYS.between(item.today(), day)));
            case "today" -> text(item.today().toString());
            case "status" -> text(Fact.written(item.status()));
            default -> truth(item.flags().contains(ItemContext.Flag.valueOf(key.toUpperCase(Locale.ROOT))));
        };
    }

    private List<String> ofStep(ProcessStep one, String key) {
        return switch (key) {
            case "" -> text(one.name());
            case Facts.PASSED -> one.values().byId().containsKey(key) ? value(one.values(), key) : truth(passes(one));
            case "back" -> truth(goesBack(one, item));
            case "market" -> one.is(Act.SELL) ? text(one.country()) : List.copyOf(circumstances.markets());
            case "country" -> text(one.country());
            case "region" -> text(one.region());
            case "by-brand" -> truth(one.by().isBrand());
            case "to-brand" -> truth(one.to().filter(ProcessStep.Party::isBrand).isPresent());
            case "same-party" ->
                step.map(present -> truth(present.by().id().equals(one.by().id())))
                        .orElse(List.of());
            case "days" -> text(daysSince(one).toPlainString());
            default -> value(one.values(), key);
        };
    }

    private BigDecimal daysSince(ProcessStep earlier) {
        long millis = Duration.between(earlier.at(), step.map(ProcessStep::at).orElse(item.now()))
                .toMillis();
        return BigDecimal.valueOf(millis).divide(DAY_MILLIS, DAY_DECIMALS, RoundingMode.HALF_UP);
    }

    /** A limit that the product lacks does not apply; a value that is missing under a limit fails. */
    boolean passes(ProcessStep one) {
        return file.step(one.name()).map(StepDefinition::fields).orElse(List.of()).stream()
                .filter(field -> !field.closed())
                .allMatch(field -> isWithin(value(one.values(), field.id()), Operator.AT_LEAST, of(field.min()))
                        && isWithin(value(one.values(), field.id()), Operator.AT_MOST, of(field.max())));
    }

    private static boolean isWithin(List<String> value, Operator side, List<String> limit) {
        return limit.isEmpty() || side.holds(FactType.NUMBER, value, limit);
    }

    private Optional<ProcessStep> last(String name) {
        List<String> endedBy = file.step(name).map(StepDefinition::endedBy).orElse(List.of());
        return new StepHistory<>(item.steps(), ProcessStep::name, ProcessStep::at).last(name, endedBy);
    }

    /** A return, a move between the holder's own sites, or a shipment to a party that had the goods before the sender first got them, or to the brand. */
    static boolean goesBack(ProcessStep one, ItemContext item) {
        return one.is(Act.RETURN)
                || one.to()
                        .filter(to -> to.isBrand()
                                || to.id().equals(one.by().id())
                                || item.steps().stream()
                                        .map(earlier -> earlier.by().id())
                                        .takeWhile(
                                                party -> !party.equals(one.by().id()))
                                        .anyMatch(to.id()::equals))
                        .isPresent();
    }

    private static List<String> value(Values values, String id) {
        return text(values.byId().getOrDefault(id, ""));
    }

    private static List<String> text(String text) {
        return text.isEmpty() ? List.of() : List.of(text);
    }

    private static List<String> text(Optional<?> value) {
        return text(value.map(Object::toString).orElse(""));
    }

    private static List<String> truth(boolean holds) {
        return List.of(holds ? "yes" : "no");
    }
}
