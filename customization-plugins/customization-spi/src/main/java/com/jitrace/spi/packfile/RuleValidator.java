package com.jitrace.spi.packfile;

import com.jitrace.spi.Act;
import com.jitrace.spi.packfile.PackFileFault.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the rows of a rule can be judged wherever it applies. */
record RuleValidator(PackFile file, Facts facts) {
    List<PackFileFault> faults(String place, RuleDefinition rule) {
        List<PackFileFault> faults = new ArrayList<>();
        if (rule.at().isEmpty()) {
            faults.add(PackFileFault.of(place + ".at", Cause.NO_POINT));
        }
        rule.at().stream()
                .filter(point -> !RuleDefinition.PLATFORM_POINTS.contains(point)
                        && file.step(point).isEmpty())
                .forEach(point -> faults.add(PackFileFault.of(place + ".at", Cause.UNKNOWN_STEP, point)));
        if (rule.when().size() + rule.require().size() > RuleDefinition.ROWS_MAX
                || rule.arguments().size() > RuleDefinition.ROWS_MAX) {
            faults.add(PackFileFault.of(place, Cause.TOO_MANY, RuleDefinition.ROWS_MAX));
            return faults;
        }
        for (int row = 0; row < rule.when().size(); row++) {
            fault(PackFileFault.element(place + ".when", row), rule, rule.when().get(row))
                    .ifPresent(faults::add);
        }
        for (int row = 0; row < rule.require().size(); row++) {
            fault(
                            PackFileFault.element(place + ".require", row),
                            rule,
                            rule.require().get(row))
                    .ifPresent(faults::add);
        }
        rule.arguments()
                .forEach(name -> unusable(place + ".arguments", rule, name).ifPresent(faults::add));
        return faults;
    }

    private Optional<PackFileFault> fault(String place, RuleDefinition rule, Condition row) {
        return row.facts()
                .flatMap(name -> unusable(place, rule, name).stream())
                .findFirst()
                .or(() -> misfit(place, facts.find(row.fact()).orElseThrow(), row));
    }

    private Optional<PackFileFault> unusable(String place, RuleDefinition rule, String name) {
        Optional<Fact> fact = facts.find(name);
        if (fact.isEmpty()) {
            return Optional.of(PackFileFault.of(place, Cause.UNKNOWN_FACT, name));
        }
        return rule.at().isEmpty() || rule.at().stream().anyMatch(point -> isKnownAt(point, fact.get()))
                ? Optional.empty()
                : Optional.of(PackFileFault.of(place, Cause.FACT_NOT_KNOWN_THERE, name));
    }

    private boolean isKnownAt(String point, Fact fact) {
        if (fact.scope() != Fact.Scope.STEP) {
            return true;
        } else if (fact.field().isPresent()) {
            return file.step(point).flatMap(step -> step.field(fact.key())).isPresent();
        }
        return switch (fact.key()) {
            case Facts.PASSED ->
                file.step(point).filter(StepDefinition::hasLimits).isPresent();
            case "market" -> point.equals(Act.SHIP.id()) || point.equals(Act.SELL.id());
            default -> !point.equals(RuleDefinition.VERDICT);
        };
    }

    private Optional<PackFileFault> misfit(String place, Fact fact, Condition row) {
        Operator operator = row.operator();
        if (!fact.type().allows(operator)
                || (!operator.needsOperand() && !row.operand().equals(Operand.NONE))) {
            return Optional.of(PackFileFault.of(place, Cause.OPERATOR_DOES_NOT_FIT, operator.id()));
        } else if (operator.needsOperand() && row.operand().equals(Operand.NONE)) {
            return Optional.of(PackFileFault.of(place, Cause.VALUE_MISSING));
        }
        Optional<String> wrong = switch (row.operand()) {
            case Operand.OfFact other ->
                Optional.of(other.fact())
                        .filter(name -> !fact.type()
                                .comparesWith(facts.find(name).orElseThrow().type()));
            case Operand.Constants constants ->
                constants.values().size() > (operator.needsOrder() ? 1 : PackFileValidator.CHOICES_MAX)
                        ? Optional.of(String.join(", ", constants.values()))
                        : constants.values().stream()
                                .filter(value -> !isValue(fact, value))
                                .findFirst();
        };
        return wrong.map(value -> PackFileFault.of(place, Cause.VALUE_DOES_NOT_FIT, value));
    }

    private static boolean isValue(Fact fact, String value) {
        return fact.type() == FactType.CHOICE
                ? fact.choices().contains(value)
                : fact.type().isValue(value);
    }
}
