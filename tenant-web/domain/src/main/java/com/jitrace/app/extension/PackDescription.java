package com.jitrace.app.extension;

import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.Example;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Report;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.Facts;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.FilePack;
import com.jitrace.spi.packfile.StepDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a pack declares. It is read once, so that forms and pages need none of the pack's code.
 *
 * @param texts in English, Chinese and the pack's further languages
 * @param measuredFields the numbers of a brand's own steps, by the ids of step and field
 */
public record PackDescription(
        String id,
        String version,
        List<PackTexts> texts,
        List<ProductAttribute> productAttributes,
        List<ProductAttribute> lotAttributes,
        Map<Act, List<ProductAttribute>> stepAttributes,
        List<BusinessStep> businessSteps,
        List<ProductAttribute> settings,
        List<Report> reports,
        List<Example> examples,
        Map<String, Map<String, FieldDefinition>> measuredFields) {
    static final int DECLARATIONS_MAX = 200;

    /** Runs the pack's code. */
    static PackDescription read(IndustryPack pack) {
        return of(
                pack,
                Stream.concat(MessageBundle.LANGUAGES.stream(), bounded(pack.languages()).stream())
                        .distinct()
                        .map(language -> PackTexts.of(pack, language))
                        .toList());
    }

    static PackDescription of(IndustryPack pack, List<PackTexts> texts) {
        return new PackDescription(
                pack.id(),
                Objects.requireNonNull(pack.version()),
                texts,
                bounded(pack.attributes()),
                bounded(pack.lotAttributes()),
                Stream.of(Act.values()).collect(Collectors.toMap(act -> act, act -> bounded(pack.stepAttributes(act)))),
                bounded(pack.businessSteps()),
                bounded(pack.settings()),
                bounded(pack.reports()),
                bounded(pack.examples()),
                measuredFields(pack));
    }

    private static Map<String, Map<String, FieldDefinition>> measuredFields(IndustryPack pack) {
        return pack instanceof FilePack own && own.id().equals(BrandOwnRulePack.PACK)
                ? own.file().steps().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                StepDefinition::id,
                                step -> step.fields().stream()
                                        .filter(field -> field.factType() == FactType.NUMBER)
                                        .collect(Collectors.toUnmodifiableMap(FieldDefinition::id, field -> field))))
                : Map.of();
    }

    PackDescription withId(String other) {
        return new PackDescription(
                other,
                version,
                texts,
                productAttributes,
                lotAttributes,
                stepAttributes,
                businessSteps,
                settings,
                reports,
                examples,
                measuredFields);
    }

    private static <T> List<T> bounded(List<T> declared) {
        return IndustryPackRunner.atMost(DECLARATIONS_MAX, declared);
    }

    /** English for a language that the pack lacks. */
    public PackTexts texts(Locale language) {
        return texts.stream()
                .filter(one -> one.language().equals(language))
                .findFirst()
                .orElseGet(() -> texts(List.of(language)));
    }

    /** In the first of these languages that the pack has, else English. */
    PackTexts texts(List<Locale> wanted) {
        return wanted.stream()
                .flatMap(language -> texts.stream()
                        .filter(one -> one.language().getLanguage().equals(language.getLanguage())))
                .findFirst()
                .orElse(texts.getFirst());
    }

    public BilingualText name() {
        return BilingualText.by(language -> texts(language.locale()).name());
    }

    /** A text of its bundle that has no arguments. */
    public BilingualText text(String key) {
        return BilingualText.by(language -> texts(language.locale()).say(Phrase.key(key)));
    }

    /** The name of an attribute, step or report outside the pack: {@code pack.id}. */
    public String qualified(String own) {
        return id + "." + own;
    }

    /** @param name {@code pack.step} */
    public Optional<BusinessStep> businessStep(String name) {
        return businessSteps.stream()
                .filter(step -> qualified(step.id()).equals(name))
                .findFirst();
    }

    public PackFieldSet productFields() {
        return new PackFieldSet(this, productAttributes);
    }

    public PackFieldSet lotFields() {
        return new PackFieldSet(this, lotAttributes);
    }

    public PackFieldSet settingFields() {
        return new PackFieldSet(this, settings);
    }

    /** @param step an act like "ship", or {@code pack.step} */
    public PackFieldSet stepFields(String step) {
        return new PackFieldSet(
                this,
                businessStep(step)
                        .map(BusinessStep::attributes)
                        .orElseGet(() -> stepAttributes.entrySet().stream()
                                .filter(act -> act.getKey().id().equals(step))
                                .flatMap(act -> act.getValue().stream())
                                .toList()),
                step.substring(step.indexOf('.') + 1));
    }

    /** The pack's share of a stored step's values. */
    public Values stepValues(StepPackValuesDocument document) {
        Values values = stepFields(document.step()).values(document.values());
        String passed = document.values().get(qualified(Facts.PASSED));
        if (!isOwn() || passed == null) {
            return values;
        }
        Map<String, String> withResult = new HashMap<>(values.byId());
        withResult.put(Facts.PASSED, passed);
        return new Values(withResult);
    }

    /** Whether it is a brand's {@link BrandOwnRulePack}. */
    public boolean isOwn() {
        return id.equals(BrandOwnRulePack.PACK);
    }

    /** Of products, lots and steps. */
    PackFieldSet allFields() {
        return new PackFieldSet(
                this,
                Stream.of(
                                Stream.of(productAttributes, lotAttributes),
                                stepAttributes.values().stream(),
                                businessSteps.stream().map(BusinessStep::attributes))
                        .flatMap(lists -> lists)
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
    }

    /** Whether a product with these values is of the pack's industry. */
    public boolean concerns(Map<String, String> product) {
        return isOwn()
                || productAttributes.isEmpty()
                || product.keySet().stream().anyMatch(this::owns);
    }

    /** Whether the name is of the form {@code pack.…}. */
    public boolean owns(String name) {
        return name.startsWith(id + ".");
    }
}
