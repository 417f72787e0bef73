package com.jitrace.spi.packfile;

import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a file that a brand can copy from a jar's file. Its ids begin with the pack's, so that several templates fit into one brand's file. That file
 * concerns every product, so the template requires no value outside its own steps, and each rule asks for a product field of the template.
 */
final class BrandTemplate {
    private final String prefix;
    private final FilePack source;
    private final Values defaults;
    private final List<PackTexts> languages;

    BrandTemplate(IndustryPack pack, BundledFile file) {
        this.prefix = pack.id() + "-";
        this.source = file.pack();
        this.defaults = file.settingDefaults();
        this.languages = Stream.concat(MessageBundle.LANGUAGES.stream(), pack.languages().stream())
                .distinct()
                .map(language -> PackTexts.of(pack, language))
                .toList();
    }

    PackFile file() {
        PackFile file = source.file();
        return new PackFile(
                text(PackTexts::name),
                file.fields().stream()
                        .filter(field -> field.target() != FieldDefinition.Target.SETTING)
                        .map(field -> field(field, false))
                        .toList(),
                file.files().stream()
                        .map(kind -> new FileKind(
                                prefix + kind.id(),
                                label(kind.label()),
                                kind.closed(),
                                kind.certificate(),
                                kind.bySuppliers()))
                        .toList(),
                file.steps().stream().map(this::step).toList(),
                file.rules().stream().flatMap(rule -> rule(rule).stream()).toList(),
                file.page().stream().map(this::fact).toList());
    }

    private FieldDefinition field(FieldDefinition field, boolean mayBeRequired) {
        ProductAttribute attribute = source.attribute(field);
        return new FieldDefinition(
                prefix + field.id(),
                field.target(),
                field.type() instanceof ValueType.Text text && !field.file()
                        ? ValueType.Text.upTo(text.charsMax())
                        : field.type(),
                field.file(),
                label(field.label()),
                text(texts -> texts.help(attribute).orElse("")),
                field.unit(),
                field.choices().stream()
                        .collect(Collectors.toMap(
                                value -> value, value -> text(texts -> texts.choice(attribute, value)))),
                mayBeRequired && field.required(),
                field.closed(),
                operand(field.min()),
                operand(field.max()));
    }

    private StepDefinition step(StepDefinition step) {
        return new StepDefinition(
                stepName(step.id()),
                step.isOfPlatform() ? LocalizedText.EMPTY : label(step.label()),
                step.afterSale(),
                step.endedBy().stream().map(this::stepName).toList(),
                step.fields().stream()
                        .map(field -> field(field, !step.isOfPlatform()))
                        .toList(),
                step.closed());
    }

    /** Empty for a rule that never fires with the default settings. */
    private Optional<RuleDefinition> rule(RuleDefinition rule) {
        boolean canBeMet = !rule.require().isEmpty() && rule.require().stream().allMatch(this::canHold);
        List<Condition> require = canBeMet ? rows(rule.require()) : List.of();
        if ((canBeMet && require.isEmpty()) || !rule.when().stream().allMatch(this::canHold)) {
            return Optional.empty();
        }
        return Optional.of(new RuleDefinition(
                prefix + rule.id(),
                rule.at().stream().map(this::stepName).toList(),
                Stream.concat(productRow(rule).stream(), rows(rule.when()).stream())
                        .toList(),
                require,
                rule.effect(),
                sentence(rule),
                rule.arguments().stream()
                        .filter(name -> !isSetting(name))
                        .map(this::fact)
                        .toList()));
    }

    /** Asks for the first product field, unless the rule needs a value in one anyway. */
    private Optional<Condition> productRow(RuleDefinition rule) {
        boolean needsValue = rule.when().stream()
                .anyMatch(row -> known(row.fact()).scope() == Fact.Scope.PRODUCT && row.operator() != Operator.EMPTY);
        return source.attributes().stream()
                .findFirst()
                .filter(first -> !needsValue)
                .map(first -> new Condition(fact("product." + first.id()), Operator.SET, Operand.NONE));
    }

    /** False for a row that the default settings make false. */
    private boolean canHold(Condition row) {
        Operand operand = operand(row.operand());
        if (!isSetting(row.fact())) {
            return !row.operator().needsOperand() || !operand.equals(Operand.NONE);
        }
        // a template has no settings, so it cannot compare one with another fact
        return operand instanceof Operand.Constants constants
                && row.operator().holds(known(row.fact()).type(), defaultOf(row.fact()), constants.values());
    }

    private List<Condition> rows(List<Condition> rows) {
        return rows.stream()
                .filter(row -> !isSetting(row.fact()))
                .map(row -> new Condition(fact(row.fact()), row.operator(), operand(row.operand())))
                .toList();
    }

    private Operand operand(Operand operand) {
        if (!(operand instanceof Operand.OfFact(String other))) {
            return operand;
        }
        return isSetting(other) ? new Operand.Constants(defaultOf(other)) : new Operand.OfFact(fact(other));
    }

    /** With the default of each setting written out, and the other arguments numbered again. */
    private LocalizedText sentence(RuleDefinition rule) {
        List<Phrase> arguments = new ArrayList<>();
        int kept = 0;
        for (String name : rule.arguments()) {
            arguments.add(
                    isSetting(name)
                            ? Phrase.value(source.attribute(known(name).field().orElseThrow()), defaults)
                            : new Phrase.Plain("{" + kept++ + "}"));
        }
        return text(texts -> texts.say(new Phrase.Key(source.code(rule), arguments)));
    }

    private boolean isSetting(String fact) {
        return known(fact).scope() == Fact.Scope.SETTING;
    }

    private List<String> defaultOf(String setting) {
        return Stream.ofNullable(defaults.byId().get(known(setting).key())).toList();
    }

    private Fact known(String name) {
        return source.facts().find(name).orElseThrow();
    }

    private String fact(String name) {
        Fact fact = known(name);
        boolean own = fact.field().isPresent() || fact.scope() == Fact.Scope.FILE;
        return new Fact(
                        fact.scope(),
                        stepName(fact.step()),
                        own ? prefix + fact.key() : fact.key(),
                        fact.type(),
                        fact.field())
                .name();
    }

    private String stepName(String name) {
        return source.file().step(name).filter(step -> !step.isOfPlatform()).isPresent() ? prefix + name : name;
    }

    private LocalizedText label(LocalizedText key) {
        return text(texts -> texts.say(Phrase.key(key.in(Locale.ROOT))));
    }

    /** In English, and in each language that has other words. */
    private LocalizedText text(Function<PackTexts, String> words) {
        String english = words.apply(languages.getFirst());
        Map<String, String> byLanguage = new HashMap<>();
        for (PackTexts texts : languages) {
            if (byLanguage.isEmpty() || !words.apply(texts).equals(english)) {
                byLanguage.put(texts.language().toLanguageTag(), words.apply(texts));
            }
        }
        return new LocalizedText(byLanguage);
    }
}
