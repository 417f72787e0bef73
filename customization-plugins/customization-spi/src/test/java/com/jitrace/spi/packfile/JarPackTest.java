package com.jitrace.spi.packfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ProductCheck;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JarPackTest {
    private static final String JSON = TestItem.json("""
            `name`:`pack.name`,
            `fields`:[{`id`:`garden`,`of`:`product`,`type`:`text`,`pattern`:`[A-Z].*`,`label`:`garden`,`required`:true},
            {`id`:`days`,`of`:`setting`,`type`:`whole-number`,`label`:`days`}],
            `steps`:[{`id`:`taste`,`label`:`taste`}],
            `rules`:[
            {`id`:`old`,`at`:[`sell`],`when`:[[`last.taste.days`,`above`,{`fact`:`setting.days`}]],`effect`:`warn`,`text`:`old`,
            `arguments`:[`setting.days`,`last.taste.country`]},
            {`id`:`never`,`at`:[`sell`],`when`:[[`setting.days`,`is`,0]],`effect`:`stop`,`text`:`untasted`},
            {`id`:`met`,`at`:[`sell`],`require`:[[`setting.days`,`above`,0]],`effect`:`stop`,`text`:`untasted`},
            {`id`:`unmet`,`at`:[`ship`],`require`:[[`setting.days`,`is`,0],[`last.taste`,`set`]],`effect`:`note`,`text`:`untasted`}]""");

    private static final class Tea extends JarPack {
        Tea() {
            super(BundledFile.of(JSON, Map.of("days", "30")));
        }

        @Override
        public String id() {
            return "tea";
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public String name() {
            return "Tea";
        }

        @Override
        public Optional<MessageBundle> messages() {
            return Optional.of(new MessageBundle("com.jitrace.spi.packfile.tea"));
        }
    }

    private final Tea tea = new Tea();
    private final PackFile template = PackFileReader.readTrusted(tea.template().orElseThrow());

    @Test
    void labelsAndCodesAreKeysOfTheBundleAndEmptySettingsHaveTheirDefaults() {
        TestItem tin = tastedLongAgo("taste");
        assertThat(tea.attributes()).extracting(ProductAttribute::labelKey).containsExactly("garden");
        assertThat(tea.checkStep(tin.step("sell", Map.of()), tin.context()))
                .extracting(finding -> PackTexts.of(tea, Locale.ENGLISH).say(finding.text()))
                .containsExactly("It's over 30 days since the tasting in CN.");
    }

    @Test
    void theTemplateHasTheDefaultsWrittenOutInEachLanguage() {
        TestItem tin = tastedLongAgo("tea-taste");
        tin.product = Map.of("tea-garden", "wuyi");
        assertThat(template.rules()).extracting(RuleDefinition::id).containsExactly("tea-old", "tea-unmet");
        assertThat(tin.sentences("sell", Locale.ENGLISH)).containsExactly("It's over 30 days since the tasting in CN.");
        assertThat(tin.sentences("sell", Locale.SIMPLIFIED_CHINESE)).containsExactly("在 CN 的品评已超过 30 天。");
        assertThat(tin.check("ship")).containsExactly("NOTE x.tea-unmet");
    }

    @Test
    void theTemplateLeavesOtherProductsAlone() {
        TestItem teapot = tastedLongAgo("tea-taste");
        assertThat(ProductCheck.problems(teapot.pack, Map.of())).isEmpty();
        assertThat(teapot.check("sell")).isEmpty();
        assertThat(teapot.check("ship")).isEmpty();
    }

    @Test
    void aMistakeOfThePacksAuthorIsNamed() {
        assertThatThrownBy(() -> BundledFile.beside(JarPackTest.class))
                .hasMessageContaining("no pack.json in the package com.jitrace.spi.packfile");
        assertThatThrownBy(() -> BundledFile.of(JSON.replace("[\"ship\"]", "[\"shop\"]"), Map.of()))
                .hasMessageContainingAll("rules[4].at", "UNKNOWN_STEP");
        assertThatThrownBy(() -> BundledFile.of(JSON, Map.of("days", "many")))
                .hasMessageContaining("no setting days that takes many");
        assertThatThrownBy(() -> BundledFile.of(JSON, Map.of()).attribute("flush"))
                .hasMessageContaining("no field flush");
    }

    private TestItem tastedLongAgo(String step) {
        TestItem tin = new TestItem(template);
        tin.region = "CN-FJ";
        tin.record(step).now = TestItem.START.plus(Duration.ofDays(31));
        return tin;
    }
}
