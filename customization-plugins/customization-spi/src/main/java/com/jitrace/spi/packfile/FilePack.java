package com.jitrace.spi.packfile;

import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pack that a sound {@link PackFile} describes. It runs no code of the file's author, so its time is bounded. */
public final class FilePack implements IndustryPack {
    private static final String ARGUMENT = "\\{[0-9]}";
    private static final ProductAttribute ANY_YES_NO =
            ProductAttribute.optional("truth", "truth", new ValueType.YesNo());

    private final String id;
    private final String version;
    private final PackFile file;
    private final Facts facts;
    private final boolean textsAreKeys;
    private final Map<String, List<RuleDefinition>> rulesAt = new HashMap<>();

    public FilePack(String id, String version, PackFile file) {
        this(id, version, file, false);
    }

    /** For a {@link BundledFile}. */
    static FilePack withBundleKeys(PackFile file) {
        return new FilePack("", "", file, true);
    }

    private FilePack(String id, String version, PackFile file, boolean textsAreKeys) {
        this.textsAreKeys = textsAreKeys;
        this.id = id;
        this.version = version;
        this.file = file;
        this.facts = file.facts();
        for (RuleDefinition rule : file.rules()) {
            rule.at()
                    .forEach(point -> rulesAt.computeIfAbsent(point, first -> new ArrayList<>())
                            .add(rule));
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public String name() {
        return file.name().in(Locale.ENGLISH);
    }

    public PackFile file() {
        return file;
    }

    public Facts facts() {
        return facts;
    }

    @Override
    public List<ProductAttribute> attributes() {
        return attributes(FieldDefinition.Target.PRODUCT);
    }

    @Override
    public List<ProductAttribute> lotAttributes() {
        return attributes(FieldDefinition.Target.LOT);
    }

    @Override
    public List<ProductAttribute> settings() {
        return attributes(FieldDefinition.Target.SETTING);
    }

    @Override
    public List<ProductAttribute> stepAttributes(Act act) {
        return file.step(act.id()).map(this::attributes).orElse(List.of());
    }

    @Override
    public List<BusinessStep> businessSteps() {
        return file.steps().stream()
                .filter(step -> !step.isOfPlatform())
                .map(step -> new BusinessStep(step.id(), labelKey(step), attributes(step), step.afterSale()))
                .toList();
    }

    private List<ProductAttribute> attributes(FieldDefinition.Target target) {
        return file.fields().stream()
                .filter(field -> field.target() == target)
                .map(this::attribute)
                .toList();
    }

    private List<ProductAttribute> attributes(StepDefinition step) {
        return step.fields().stream().map(this::attribute).toList();
    }

    public ProductAttribute attribute(FieldDefinition field) {
        return field.attribute(key(field.label(), "field." + field.id()));
    }

    private String labelKey(StepDefinition step) {
        return key(step.label(), "step." + step.id());
    }

    /** The code of its findings, and the key of its text. */
    public String code(RuleDefinition rule) {
        return key(rule.text(), rule.id());
    }

    private String key(LocalizedText text, String name) {
        return textsAreKeys ? text.in(Locale.ROOT) : id + "." + name;
    }

    /** Its texts by their keys, for {@link PackTexts#of(String, Map, Locale)}. */
    public Map<String, String> texts(Locale language) {
        Map<String, String> texts = new HashMap<>();
        for (FieldDefinition field : file.allFields()) {
            String key = attribute(field).labelKey();
            texts.put(key, field.label().in(language));
            if (!field.help().isEmpty()) {
                texts.put(key + ".help", field.help().in(language));
            }
            field.choices()
                    .forEach(value -> texts.put(
                            key + "." + value, field.choiceLabel(value).in(language)));
        }
        file.steps().forEach(step -> texts.put(labelKey(step), step.label().in(language)));
        for (RuleDefinition rule : file.rules()) {
            String text = rule.text().in(language);
            texts.put(code(rule), rule.arguments().isEmpty() ? text : asPattern(text));
        }
        return texts;
    }

    /** For {@link java.text.MessageFormat}: only <code>{0}</code> to <code>{9}</code> keep a meaning. */
    private static String asPattern(String text) {
        return Stream.of(text.splitWithDelimiters(ARGUMENT, -1))
                .map(part -> part.matches(ARGUMENT) ? part : quoted(part))
                .collect(Collectors.joining());
    }

    private static String quoted(String words) {
        String doubled = words.replace("'", "''");
        return words.contains("{") || words.contains("}") ? "'" + doubled + "'" : doubled;
    }

    /** Whether a rule names this step, {@link RuleDefinition#GATE}, {@link RuleDefinition#FINAL_CHECK} or {@link RuleDefinition#VERDICT}. */
    public boolean hasRulesAt(String point) {
        return rulesAt.containsKey(point);
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item) {
        return checkStep(step, item, Circumstances.NONE);
    }

    @Override
    public List<Finding> checkStep(ProcessStep step, ItemContext item, Circumstances circumstances) {
        Stream<String> points = switch (circumstances.checkpoint()) {
            case NONE -> Stream.of(step.name());
            case GATE -> Stream.of(RuleDefinition.GATE, step.name());
            case FINAL_CHECK -> Stream.of(RuleDefinition.FINAL_CHECK, step.name());
        };
        return findings(points, new FactValues(file, facts, Optional.of(step), item, circumstances));
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item) {
        return verdictReasons(item, Circumstances.NONE);
    }

    @Override
    public List<Finding> verdictReasons(ItemContext item, Circumstances circumstances) {
        return findings(
                Stream.of(RuleDefinition.VERDICT), new FactValues(file, facts, Optional.empty(), item, circumstances));
    }

    /** Whether the step's values are within their limits. */
    public boolean passes(ProcessStep step, ItemContext item) {
        return new FactValues(file, facts, Optional.of(step), item, Circumstances.NONE).passes(step);
    }

    private List<Finding> findings(Stream<String> points, FactValues values) {
        return points.flatMap(point -> rulesAt.getOrDefault(point, List.of()).stream())
                .filter(values::fires)
                .map(rule -> new Finding(
                        rule.effect(),
                        new Phrase.Key(
                                code(rule),
                                rule.arguments().stream()
                                        .map(name -> argument(name, values))
                                        .toList())))
                .distinct()
                .toList();
    }

    private Phrase argument(String name, FactValues values) {
        Fact fact = values.fact(name);
        List<String> all = values.of(name);
        if (all.size() != 1) {
            return new Phrase.Plain(String.join(", ", all));
        }
        String value = all.getFirst();
        if (fact.field().isPresent()) {
            return new Phrase.Value(attribute(fact.field().get()), value);
        }
        return switch (fact.type()) {
            case DAY -> new Phrase.Day(LocalDate.parse(value));
            case YES_NO -> new Phrase.Value(ANY_YES_NO, value);
            // the platform's numbers are days, of which a sentence needs no fractions
            case NUMBER -> Phrase.of(new BigDecimal(value).setScale(0, RoundingMode.DOWN));
            case TEXT, CHOICE, COUNTRY, REGION, GTIN, PRESENCE -> new Phrase.Plain(value);
        };
    }
}
