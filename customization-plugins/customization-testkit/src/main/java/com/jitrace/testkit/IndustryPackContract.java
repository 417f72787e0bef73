package com.jitrace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Example;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Report;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.PackFileReader;
import com.jitrace.spi.packfile.PackFileValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What the platform relies on in every pack. A pack's test extends it and implements {@code pack()}. Texts that only some items get are checked when
 * the pack's own tests reach them through a {@link FakePlatform}.
 */
public abstract class IndustryPackContract extends ProductContract {
    private static final int DECLARATIONS_MAX = 200;

    /** A product with a value for each attribute. Override it unless the first example is one. */
    @Override
    protected Map<String, String> acceptedProduct() {
        return pack().examples().stream()
                .findFirst()
                .map(example -> example.product().byId())
                .orElse(Map.of());
    }

    @Test
    void declarationsAreWithinTheLimitAndAlwaysTheSame() {
        IndustryPack pack = pack();
        CheckedCalls.list("attributes", DECLARATIONS_MAX, pack::attributes);
        CheckedCalls.list("lot attributes", DECLARATIONS_MAX, pack::lotAttributes);
        CheckedCalls.list("business steps", DECLARATIONS_MAX, pack::businessSteps);
        CheckedCalls.list("settings", DECLARATIONS_MAX, pack::settings);
        CheckedCalls.list("reports", DECLARATIONS_MAX, pack::reports);
        CheckedCalls.list("languages", DECLARATIONS_MAX, pack::languages);
        CheckedCalls.list("examples", DECLARATIONS_MAX, pack::examples);
        for (Act act : Act.values()) {
            CheckedCalls.list("step attributes", DECLARATIONS_MAX, () -> pack.stepAttributes(act));
        }
    }

    @Test
    void eachIdHasOneMeaning() {
        forms().forEach(form ->
                assertThat(form).as("the attributes of one form").doesNotHaveDuplicates());
        assertThat(forms().flatMap(List::stream).distinct().map(ProductAttribute::id))
                .as("ids of attributes")
                .doesNotHaveDuplicates();
        assertThat(pack().businessSteps().stream().map(BusinessStep::id))
                .as("ids of business steps")
                .doesNotHaveDuplicates();
        assertThat(pack().reports().stream().map(Report::id))
                .as("ids of reports")
                .doesNotHaveDuplicates();
    }

    @Test
    void eachDeclaredKeyHasATextInBothLanguages() {
        List<String> keys = new ArrayList<>();
        List<ProductAttribute> attributes =
                new ArrayList<>(forms().flatMap(List::stream).toList());
        pack().passport().ifPresent(passport -> {
            keys.add(passport.titleKey());
            passport.chapters().forEach(chapter -> keys.add(chapter.titleKey()));
            passport.fields().forEach(field -> attributes.add(field.attribute()));
        });
        attributes.forEach(attribute -> {
            keys.add(attribute.labelKey());
            if (attribute.type() instanceof ValueType.Choice choice) {
                choice.ids().forEach(id -> keys.add(attribute.labelKey() + "." + id));
            }
        });
        pack().businessSteps().forEach(step -> keys.add(step.labelKey()));
        pack().reports().forEach(report -> {
            keys.add(report.titleKey());
            keys.addAll(report.columnKeys());
        });
        for (Locale language : MessageBundle.LANGUAGES) {
            keys.forEach(new AnswerText(pack(), language)::text);
        }
    }

    @Test
    void furtherLanguagesHaveNoKeysThatEnglishLacks() {
        List<String> known =
                new ArrayList<>(PackTexts.of(pack(), Locale.ENGLISH).all().keySet());
        known.addAll(List.of("value.yes", "value.no"));
        for (Locale language : pack().languages()) {
            assertThat(PackTexts.of(pack(), language).all().keySet())
                    .as("the keys in %s", language)
                    .isSubsetOf(known);
        }
    }

    @Test
    void eachExampleIsValidAndNoRuleStopsIt() {
        for (Example example : pack().examples()) {
            assertThat(example.name()).as("the name of an example").isNotBlank();
            FakePlatform platform = new FakePlatform(pack()).example(example).record(Act.RELEASE.id());
            for (Example.Step step : example.steps()) {
                assertThat(pack().businessSteps()).as("the declared steps").contains(step.step());
                platform.record(step.step().id(), step.values().byId());
            }
            askEverything(platform);
        }
    }

    @Test
    void aBrandCanCopyTheTemplate() {
        pack().template()
                .map(PackFileReader::readTrusted)
                .ifPresent(file -> assertThat(PackFileValidator.faults(file, PackFileValidator.Author.BRAND))
                        .as("faults of the template")
                        .isEmpty());
    }

    /** Even required values can be absent: goods may be older than the pack, or than its present version. */
    @Test
    void absentValuesBreakNothing() {
        askEverything(new FakePlatform(pack()));
        askEverything(new FakePlatform(pack()).product(acceptedProduct()));
    }

    private void askEverything(FakePlatform platform) {
        platform.reasons();
        platform.sections();
        platform.electronicLabel();
        platform.labelLines();
        pack().reports().forEach(report -> platform.report(report.id()));
        CheckedCalls calls = new CheckedCalls(pack());
        Stream.concat(
                        ProcessStep.PLATFORM_STEPS.stream().sorted(),
                        pack().businessSteps().stream().map(BusinessStep::id))
                .forEach(name -> askAboutEmptyStep(calls, name, platform.item()));
    }

    private void askAboutEmptyStep(CheckedCalls calls, String name, ItemContext before) {
        IndustryPack pack = pack();
        ProcessStep step = new ProcessStep(
                name, before.now(), "", "", new ProcessStep.Party("partner", "", false), Optional.empty(), Values.NONE);
        ItemContext after = new ItemContext(
                before.product(),
                before.lot(),
                before.status(),
                before.flags(),
                Stream.concat(before.steps().stream(), Stream.of(step)).toList(),
                before.passport(),
                before.settings(),
                before.now(),
                before.today());
        for (Circumstances.Checkpoint checkpoint : Circumstances.Checkpoint.values()) {
            calls.findings(() -> pack.checkStep(step, before, new Circumstances(checkpoint, Set.of(), Set.of())));
        }
        calls.findings(() -> pack.reactTo(step, after));
        calls.findings(() -> pack.verdictReasons(after, Circumstances.NONE));
        calls.sections(() -> pack.consumerSections(after));
        pack.reports()
                .forEach(report -> calls.rows(
                        report, () -> pack.reportRows(report.id(), step, after, new Report.Goods("7F3KQ/0-11", 12))));
    }

    private Stream<List<ProductAttribute>> forms() {
        IndustryPack pack = pack();
        return Stream.of(
                        Stream.of(pack.attributes(), pack.lotAttributes(), pack.settings()),
                        Stream.of(Act.values()).map(pack::stepAttributes),
                        pack.businessSteps().stream().map(BusinessStep::attributes))
                .flatMap(lists -> lists);
    }
}
