package com.jitrace.app.extension.editing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Finding;
import com.jitrace.spi.packfile.Condition;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.Operator;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileFault;
import com.jitrace.spi.packfile.PackFileReader;
import com.jitrace.spi.packfile.RuleDefinition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a person types into the forms for rules, and what is read back. */
class RuleFormsTest {
    private static final Map<String, String> PRODUCTS = Map.of("06901234567892", "Charger 48 V, 2 A");
    private static final PackFile FILE = PackFileReader.readTrusted("""
            {"format":1,
            "fields":[{"id":"test-bar","of":"product","type":"number","unit":"bar","label":{"en":"Test pressure","zh":"试验压力"}},
              {"id":"grade","of":"lot","type":"choice","choices":["A, dry","B","C"],"label":"Grade"}],
            "files":[{"id":"en10204","label":"Certificate"}],
            "steps":[{"id":"test","label":"Test","fields":[{"id":"bar","type":"number","unit":"bar","label":"Pressure","min":1}]}]}""");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            last.test.bar   | 16,5 bar           | 16.5
            last.test.bar   | 1.250              | 1.250
            last.test.bar   | test pressure      | the product’s “Test pressure”
            last.test.bar   | 试验压力            | the product’s “Test pressure”
            step.market     | USA，德国; fr       | United States, Germany, France
            step.region     | 广东省              | Guangdong
            step.back       | 否                 | no
            lot.grade       | a, dry             | A, dry
            lot.grade       | b, c               | B, C
            item.gtin       | A, b (6901234567892); C (12345670) | Charger 48 V, 2 A (6901234567892), 12345670
            item.expires    | 2027年3月1日        | 2027-03-01
            """)
    void aTypedValueIsReadAndShownAgain(String name, String typed, String shown) {
        PackRuleWording wording = new PackRuleWording(FILE, PRODUCTS, Texts.in(Language.ENGLISH));
        Fact fact = wording.facts().find(name).orElseThrow();

        assertThat(wording.operand(fact, new RuleOperandReader(wording).read(fact, typed)))
                .isEqualTo(shown);
    }

    @Test
    void theStepsThatVoidATestSayWhetherTheItemLosesAPartOrIsThePart() {
        PackRuleWording wording = new PackRuleWording(FILE, PRODUCTS, Texts.in(Language.ENGLISH));

        assertThat(wording.point("take-out")).contains("this item out of");
        assertThat(wording.point("disassemble")).contains("a part out of this item");
    }

    @Test
    void eachRowAndEachFaultHasWordsInBothLanguages() {
        for (Language language : Language.CONSOLE) {
            Texts texts = Texts.in(language);
            PackRuleWording wording = new PackRuleWording(FILE, PRODUCTS, texts);
            for (Fact fact : wording.facts().all()) {
                Stream.of(Operator.values()).filter(fact.type()::allows).forEach(operator -> {
                    List<Condition> rows = Stream.concat(
                                    fact.choices().stream().map(Operand::of),
                                    Stream.of(new Operand.OfFact(fact.name())))
                            .map(operand -> new Condition(
                                    fact.name(), operator, operator.needsOperand() ? operand : Operand.NONE))
                            .toList();
                    assertThat(wording.sentence(new RuleDefinition(
                                    "r",
                                    RuleDefinition.PLATFORM_POINTS,
                                    rows,
                                    rows,
                                    Finding.Severity.WARN,
                                    LocalizedText.EMPTY,
                                    List.of())))
                            .doesNotContain("own-rules.", "{", "final-check");
                });
            }
            for (PackFileFault.Cause cause : PackFileFault.Cause.values()) {
                assertThat(PackFileFaultFinder.ofImport(new PackFileFault("", cause, List.of("1", "2")))
                                .in(texts))
                        .doesNotContain("own-rules.", "{");
            }
        }
    }

    @Test
    void aPartThatARuleNeedsIsNotRemoved() {
        PackFile withRule = PackFileEdits.rule(
                        FILE,
                        FILE,
                        new PackFileEdits.RuleInput(
                                "",
                                List.of("gate"),
                                List.of(),
                                List.of(new Condition("file.en10204", Operator.SET, Operand.NONE)),
                                Finding.Severity.STOP,
                                new BilingualText("", "缺少证书")))
                .file();

        assertThat(PackFileFaultFinder.of(PackFileEdits.without(withRule, "file.en10204"), PackFile.EMPTY, false))
                .singleElement()
                .extracting(fault -> fault.in(Texts.in(Language.ENGLISH)))
                .asString()
                .startsWith("“缺少证书” (requirement 1): There is no “file.en10204”");
    }
}
