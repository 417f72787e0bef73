package com.jitrace.pack.wine;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Problem;
import com.jitrace.testkit.FakePlatform;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WineRulesTest {
    private final FakePlatform platform = FakePlatform.withExample(new WinePack());

    @Test
    void aNewWineIsSoldInTheEuOnlyWithItsDeclaration() {
        assertThat(platform.in("DE-HH", "").check("sell")).isEmpty();
        assertThat(platform.product(Map.of("ingredients", "", "salt", "", "vintage", "2024"))
                        .check("sell"))
                .singleElement()
                .asString()
                .contains("STOP", "Ingredients, Salt.");
        assertThat(platform.check("release")).singleElement().asString().contains("WARN");
        assertThat(platform.in("CH-ZH", "").check("sell")).isEmpty();
        assertThat(platform.in("FR-GES", "").product(Map.of("vintage", "2023")).check("sell"))
                .singleElement()
                .asString()
                .contains("WARN");
        assertThat(platform.product(Map.of("vintage", "2022")).check("sell")).isEmpty();
        assertThat(platform.product(Map.of("declaration", "electronic")).check("sell"))
                .singleElement()
                .asString()
                .contains("STOP");
        assertThat(platform.product(Map.of("declaration", "elsewhere", "vintage", "2025"))
                        .check("sell"))
                .isEmpty();
    }

    @Test
    void theElectronicLabelIsTranslated() {
        assertThat(platform.language(Locale.GERMAN).electronicLabel())
                .contains(
                        "Trauben, Saccharose, Stabilisator (E353), Konservierungsstoff (SULFITE)",
                        "Energie: 301 kJ / 72 kcal",
                        "davon Zucker: 0,5 g");
        for (Locale language : new WinePack().languages()) {
            assertThat(String.join(" ", platform.language(language).electronicLabel()))
                    .doesNotContain("Ingredients", "grapes", "SULPHITES", "Energy", "of which", "Bottler");
        }
        assertThat(platform.product(Map.of("ingredients", "", "energy-kj", "")).electronicLabel())
                .isEmpty();
    }

    @Test
    void unknownIngredientsStayAndAllergensReachTheLabel() {
        platform.product(Map.of("ingredients", "Grapes; resin 0,1 %, acids (E270, E296, E334), e 1105", "milk", "yes"));
        assertThat(platform.electronicLabel())
                .contains("grapes, resin 0,1 %, acids (E270, E296, E334), preservative (E1105, EGG)");
        assertThat(platform.labelLines())
                .containsExactly("E (100 ml) = 301 kJ / 72 kcal", "Contains SULPHITES, EGG, MILK", "12 % vol · 750 ml");
    }

    @Test
    void anOpenedBottleIsNotSoldAgain() {
        assertThat(platform.record("open").check("sell"))
                .singleElement()
                .asString()
                .contains("STOP", "refilled");
        assertThat(platform.check("return")).singleElement().asString().contains("WARN");
        assertThat(platform.to(FakePlatform.BRAND).check("ship")).isEmpty();
        assertThat(platform.reasons()).singleElement().asString().contains("opened on March 1, 2027");
        assertThat(platform.record("open").notifications())
                .singleElement()
                .asString()
                .contains("more than once");
    }

    @Test
    void moreThanADayOfHeatIsToldOnce() {
        platform.record("store", Map.of("temperature", "25", "hours", "99"))
                .record("store", Map.of("temperature", "30", "hours", "24"));
        assertThat(platform.reasons()).isEmpty();
        assertThat(platform.record("store", Map.of("temperature", "26", "hours", "1"))
                        .check("sell"))
                .singleElement()
                .asString()
                .contains("WARN", "25 °C for 25 hours");
        assertThat(platform.record("sell").notifications())
                .singleElement()
                .asString()
                .contains("25 hours");
        assertThat(platform.settings(Map.of("warm-above", "28")).reasons()).isEmpty();
        assertThat(platform.product(Map.of("drink-until", "2026")).reasons())
                .singleElement()
                .asString()
                .contains("NOTE", "2026");
    }

    @Test
    void baijiuHasItsStandardItsWarningAndItsMarket() {
        platform.example(new WinePack().examples().getLast()).in("CN-SC", "");
        assertThat(platform.check("release")).isEmpty();
        assertThat(platform.check("sell")).isEmpty();
        assertThat(platform.product(Map.of("licence", "")).check("release"))
                .singleElement()
                .asString()
                .contains("STOP", "licence");
        assertThat(platform.in("DE-HH", "").record("sell").reasons())
                .singleElement()
                .asString()
                .contains("labelled for CN", "DE");
        assertThat(platform.language(Locale.SIMPLIFIED_CHINESE).labelLines()).contains("过量饮酒有害健康");
        assertThat(platform.sections()).contains("# 关于这瓶酒", "酒精度: 52 % vol", "白酒香型: 浓香型", "水、高粱、小麦");
    }

    @Test
    void contradictionsInAProductAreRefused() {
        assertThat(new WinePack()
                        .checkTogether(Map.ofEntries(
                                Map.entry("kind", "red"),
                                Map.entry("process", "solid"),
                                Map.entry("standard", "GB/T 20822-2007"),
                                Map.entry("sugars", "2"),
                                Map.entry("carbohydrate", "1"))))
                .extracting(Problem::attributeId)
                .containsExactly("kind", "standard", "sugars");
    }

    @Test
    void theCellarBookCountsLitres() {
        assertThat(platform.record("ship", Map.of("excise", "ARC-1"))
                        .report("cellar")
                        .getLast())
                .contains("1 | 0.75 | 0.09 | Brand | Shop", "ARC-1");
    }
}
