package com.jitrace.spi.packfile;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProductAttribute;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The three rules of a pump maker. */
class PumpRulesTest {
    private static final String UNTESTED = "STOP x.untested";

    private final TestItem pump;

    PumpRulesTest() throws IOException {
        pump = new TestItem(TestItem.pumps());
        pump.product = Map.of("test-bar", "24.15");
    }

    @Test
    void anUntestedPumpIsNeitherReleasedNorShippedNorSold() {
        assertThat(pump.check("ship")).containsExactly(UNTESTED);
        assertThat(pump.check("sell")).containsExactly(UNTESTED);
        assertThat(pump.check("release")).isEmpty();
        pump.circumstances = new Circumstances(Circumstances.Checkpoint.FINAL_CHECK, Set.of(), Set.of());
        assertThat(pump.check("release")).containsExactly(UNTESTED);
    }

    @Test
    void aProductWithoutATestPressureNeedsNoTest() {
        pump.product = Map.of();
        assertThat(pump.check("ship")).isEmpty();
    }

    @Test
    void theLimitItselfPassesAndAnythingBelowFails() {
        assertThat(test("24.150").check("ship")).isEmpty();
        assertThat(test("24.149999").check("ship")).containsExactly(UNTESTED);
        assertThat(test("100").check("ship")).isEmpty();
    }

    @Test
    void aTestWithoutItsValueFails() {
        assertThat(pump.record("test").check("ship")).containsExactly(UNTESTED);
        assertThat(pump.pack.passes(pump.step("test", Map.of()), pump.context()))
                .isFalse();
        assertThat(pump.pack.passes(pump.step("test", Map.of("bar", "25")), pump.context()))
                .isTrue();
    }

    @Test
    void aStoredResultOutlivesANewLimit() {
        assertThat(pump.record("test", Map.of("bar", "16", "passed", "yes")).check("ship"))
                .isEmpty();
        assertThat(pump.record("test", Map.of("bar", "30", "passed", "no")).check("ship"))
                .containsExactly(UNTESTED);
    }

    @Test
    void aPumpThatWasTakenApartNeedsANewTest() {
        assertThat(test("25").record("disassemble").check("ship")).containsExactly(UNTESTED);
        assertThat(test("25").check("ship")).isEmpty();
    }

    @Test
    void aFailedPumpCanGoBackButNotOnward() {
        test("3").record("ship");
        pump.by = "dealer";
        pump.record("receive");
        pump.by = "shop";
        pump.record("receive");
        for (String earlier : List.of("shop", "dealer", TestItem.BRAND)) {
            pump.to = earlier;
            assertThat(pump.check("ship")).isEmpty();
        }
        pump.by = "dealer";
        pump.to = "shop";
        assertThat(pump.record("receive").check("ship")).containsExactly(UNTESTED);
    }

    @Test
    void aCastingNeedsItsCertificateAtTheGateAndTheBench() {
        pump.product = Map.of("casting", "yes");
        assertThat(pump.check("receive")).isEmpty();
        assertThat(pump.check("build-in")).containsExactly("STOP x.no-certificate");
        pump.circumstances = new Circumstances(Circumstances.Checkpoint.GATE, Set.of(), Set.of("drawing"));
        assertThat(pump.check("receive")).containsExactly("STOP x.no-certificate");
        pump.circumstances = new Circumstances(Circumstances.Checkpoint.GATE, Set.of(), Set.of("en10204"));
        assertThat(pump.check("receive")).isEmpty();
    }

    @Test
    void aPartThatIsNoCastingNeedsNoCertificate() {
        assertThat(pump.check("build-in")).isEmpty();
        pump.product = Map.of("casting", "no");
        assertThat(pump.check("build-in")).isEmpty();
    }

    @Test
    void onlyAShipmentForTheUnitedStatesGetsItsWarning() {
        test("25");
        assertThat(pump.check("ship")).isEmpty();
        pump.circumstances = new Circumstances(Circumstances.Checkpoint.NONE, Set.of("CA", "MX"), Set.of());
        assertThat(pump.check("ship")).isEmpty();
        pump.circumstances = new Circumstances(Circumstances.Checkpoint.NONE, Set.of("CA", "US"), Set.of());
        assertThat(pump.check("ship")).containsExactly("WARN x.usa");
        assertThat(pump.sentences("ship", Locale.SIMPLIFIED_CHINESE)).containsExactly("Add the US manual.");
    }

    @Test
    void thePackDeclaresTheFieldsAndTheStepWithTheirLabels() {
        PackTexts texts = PackTexts.of("", pump.pack.texts(Locale.ENGLISH), Locale.ENGLISH);
        assertThat(pump.pack.attributes()).extracting(texts::label).containsExactly("Test pressure", "Casting");
        BusinessStep test = pump.pack.businessSteps().getFirst();
        assertThat(texts.say(Phrase.key(test.labelKey()))).isEqualTo("Pressure test");
        assertThat(test.attributes()).extracting(ProductAttribute::id).containsExactly("bar", "report");
    }

    private TestItem test(String bar) {
        return pump.record("test", Map.of("bar", bar));
    }
}
