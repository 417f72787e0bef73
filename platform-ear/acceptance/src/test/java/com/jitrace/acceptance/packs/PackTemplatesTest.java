package com.jitrace.acceptance.packs;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductCheck;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.FilePack;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PackTemplatesTest {
    private static final long SEED = 20_270_104;
    private static final int CASES = 3_000;

    @ParameterizedTest
    @MethodSource("com.jitrace.acceptance.packs.ShippedPacks#all")
    void aCopyHasThePacksLabelsInEachOfItsLanguages(IndustryPack pack) {
        FilePack copy = new FilePack("x", "1", template(pack));
        Stream.concat(MessageBundle.LANGUAGES.stream(), pack.languages().stream())
                .forEach(language -> assertThat(
                                copy.attributes().stream().map(PackTexts.of("", copy.texts(language), language)::label))
                        .containsExactlyElementsOf(pack.attributes().stream()
                                .map(PackTexts.of(pack, language)::label)
                                .toList()));
        assertThat(ProductCheck.problems(copy, Map.of())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("com.jitrace.acceptance.packs.ShippedPacks#all")
    void aCopySaysOnlyWhatThePackSaysAndNothingAboutOtherProducts(IndustryPack pack) {
        FilePack copy = new FilePack("x", "1", template(pack));
        PackTexts ofCopy = PackTexts.of("", copy.texts(Locale.SIMPLIFIED_CHINESE), Locale.SIMPLIFIED_CHINESE);
        PackTexts ofPack = PackTexts.of(pack, Locale.SIMPLIFIED_CHINESE);
        RandomCases cases = new RandomCases(pack, SEED);
        Set<String> fired = new TreeSet<>();
        for (int count = 0; count < CASES; count++) {
            RandomCases.Case one = cases.next();
            Values product = one.item().product().values();
            List<Finding> found = findings(copy, renamed(one, pack.id() + "-", product));
            assertThat(said(found, ofCopy))
                    .as(() -> "seed " + SEED + ", " + one)
                    .doesNotHaveDuplicates()
                    .isSubsetOf(said(findings(pack, renamed(one, "", product)), ofPack));
            assertThat(findings(copy, renamed(one, pack.id() + "-", Values.NONE)))
                    .isEmpty();
            found.forEach(finding -> fired.add(finding.text().key()));
        }
        assertThat(fired)
                .containsExactlyInAnyOrderElementsOf(
                        copy.file().rules().stream().map(copy::code).toList());
    }

    private static PackFile template(IndustryPack pack) {
        return PackFileReader.readTrusted(pack.template().orElseThrow());
    }

    /** No pack has a rule for "take-out", so these cases ask for the verdict. */
    private static List<Finding> findings(IndustryPack pack, RandomCases.Case one) {
        return one.step().name().equals("take-out")
                ? pack.verdictReasons(one.item())
                : pack.checkStep(one.step(), one.item());
    }

    private static List<String> said(List<Finding> findings, PackTexts texts) {
        return findings.stream()
                .map(finding -> finding.severity() + " " + texts.say(finding.text()))
                .toList();
    }

    /** Without settings, and without the clearings of partners, which the parts pack ignores in Java. */
    private static RandomCases.Case renamed(RandomCases.Case one, String prefix, Values product) {
        ItemContext item = one.item();
        return new RandomCases.Case(
                renamed(one.step(), prefix),
                new ItemContext(
                        new ItemContext.Product(
                                item.product().gtin(), item.product().name(), renamed(product, prefix)),
                        item.lot()
                                .map(lot -> new ItemContext.Lot(
                                        lot.label(),
                                        lot.made(),
                                        lot.expires(),
                                        lot.bestBefore(),
                                        renamed(lot.values(), prefix))),
                        item.status(),
                        item.flags(),
                        item.steps().stream()
                                .filter(step -> !step.name().equals("clear")
                                        || step.by().isBrand())
                                .map(step -> renamed(step, prefix))
                                .toList(),
                        Map.of(),
                        Values.NONE,
                        item.now(),
                        item.today()));
    }

    private static ProcessStep renamed(ProcessStep step, String prefix) {
        String name = ProcessStep.PLATFORM_STEPS.contains(step.name()) ? step.name() : prefix + step.name();
        return new ProcessStep(
                name, step.at(), step.region(), step.city(), step.by(), step.to(), renamed(step.values(), prefix));
    }

    private static Values renamed(Values values, String prefix) {
        return new Values(values.byId().entrySet().stream()
                .collect(Collectors.toMap(value -> prefix + value.getKey(), Map.Entry::getValue)));
    }
}
