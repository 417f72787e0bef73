package com.jitrace.app.extension.editing;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Finding;
import com.jitrace.spi.packfile.Condition;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.Facts;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.Operator;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.RuleDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Puts the facts, rows and rules of a pack file into the words of one language. */
public final class PackRuleWording {
    private final PackFile file;
    private final Facts facts;
    private final Map<String, String> products;
    private final Texts texts;
    private final Locale language;

    /** @param products names by GTIN of 14 digits */
    public PackRuleWording(PackFile file, Map<String, String> products, Texts texts) {
        this.products = products;
        this.file = file;
        this.facts = file.facts();
        this.texts = texts;
        this.language = texts.language().locale();
    }

    public Facts facts() {
        return facts;
    }

    /** Like "At a sale: if …, stop, unless …." */
    public String sentence(RuleDefinition rule) {
        String form =
                (rule.when().isEmpty() ? "always" : "when") + (rule.require().isEmpty() ? "" : "-unless");
        return texts.say(
                "own-rules.sentence." + form,
                rule.at().stream().map(this::point).collect(Collectors.joining(texts.say("own-rules.comma"))),
                texts.say(
                        rule.effect() == Finding.Severity.STOP && rule.at().equals(List.of(RuleDefinition.VERDICT))
                                ? "own-rules.does.advise"
                                : "own-rules.does." + rule.effect()),
                rows(rule.when()),
                rows(rule.require()));
    }

    /** What it does when a value is missing; "" if it compares none. */
    public String ifMissing(RuleDefinition rule) {
        if (rule.require().stream().anyMatch(row -> row.operator() != Operator.EMPTY)) {
            return texts.say("own-rules.missing.acts");
        }
        return rule.when().stream().anyMatch(row -> row.operator().needsOperand())
                ? texts.say("own-rules.missing.rests")
                : "";
    }

    /** Its message, with the names of the facts that will be filled in. */
    public String text(RuleDefinition rule) {
        String text = rule.text().in(language);
        for (int index = 0; index < rule.arguments().size(); index++) {
            text = text.replace(
                    "{" + index + "}",
                    "[" + label(facts.find(rule.arguments().get(index)).orElseThrow()) + "]");
        }
        return text;
    }

    /** The name of a step, or of another point at which rules are asked. */
    public String point(String name) {
        return file.step(name)
                .filter(step -> !step.isOfPlatform())
                .map(step -> step.label().in(language))
                .orElseGet(() -> texts.has("own-rules.at." + name) ? texts.say("own-rules.at." + name) : name);
    }

    private String rows(List<Condition> rows) {
        return rows.stream().map(this::row).collect(Collectors.joining(texts.say("own-rules.and")));
    }

    private String row(Condition row) {
        Fact fact = facts.find(row.fact()).orElseThrow();
        Operator operator = row.operator();
        if (fact.type() == FactType.PRESENCE) {
            return texts.say(
                    "own-rules.row." + (fact.scope() == Fact.Scope.LAST ? "done." : "there.") + operator.id(),
                    label(fact));
        } else if (fact.type() == FactType.YES_NO
                && fact.field().isEmpty()
                && operator == Operator.IS
                && row.operand().equals(Operand.of("yes"))) {
            return label(fact);
        } else if (fact.type() == FactType.YES_NO
                && fact.field().isEmpty()
                && operator == Operator.IS
                && row.operand().equals(Operand.of("no"))) {
            return texts.say(key(fact) + ".no", point(fact.step()));
        }
        String unit = row.operand() instanceof Operand.Constants
                ? fact.field()
                        .flatMap(FieldDefinition::unit)
                        .map(one -> "\u00a0" + one.symbol())
                        .orElse("")
                : "";
        return texts.say(
                "own-rules.row." + operator.id(),
                label(fact),
                operand(fact, row.operand(), texts.say("own-rules.or")) + unit);
    }

    public String label(Fact fact) {
        String scope = "own-rules.field." + fact.scope();
        if (fact.scope() == Fact.Scope.FILE) {
            return texts.say(
                    scope, file.fileKind(fact.key()).orElseThrow().label().in(language));
        }
        return fact.field()
                .map(field -> texts.say(scope, field.label().in(language), point(fact.step())))
                .orElseGet(() -> texts.say(key(fact), point(fact.step())));
    }

    private static String key(Fact fact) {
        return "own-rules.fact." + fact.scope() + (fact.key().isEmpty() ? "" : "." + fact.key());
    }

    /** As it is typed into a form. */
    public String operand(Fact fact, Operand operand) {
        return operand(fact, operand, ", ");
    }

    /** The limit of a step's number, as it is typed. */
    public String limit(Operand limit) {
        return switch (limit) {
            case Operand.OfFact other -> label(facts.find(other.fact()).orElseThrow());
            case Operand.Constants constants -> String.join("", constants.values());
        };
    }

    private String operand(Fact fact, Operand operand, String separator) {
        return operand instanceof Operand.Constants constants
                ? constants.values().stream().map(value -> value(fact, value)).collect(Collectors.joining(separator))
                : limit(operand);
    }

    /** The values that a form offers for a fact. */
    public List<String> choices(Fact fact) {
        return (fact.type() == FactType.GTIN ? products.keySet() : fact.choices())
                .stream().map(value -> value(fact, value)).toList();
    }

    public String value(Fact fact, String value) {
        return switch (fact.type()) {
            case YES_NO -> texts.say("own-rules.value." + value);
            case CHOICE ->
                fact.field()
                        .map(field -> field.choiceLabel(value).in(language))
                        .orElseGet(() -> texts.say("own-rules.value." + value));
            case COUNTRY -> Regions.countryName(value, texts.language());
            case REGION -> Regions.shortName(value, texts.language());
            case GTIN ->
                Optional.ofNullable(products.get(RuleProductResolver.padded(value)))
                        .map(name -> name + " (" + value + ")")
                        .orElse(value);
            case TEXT, NUMBER, DAY, PRESENCE -> value;
        };
    }
}
