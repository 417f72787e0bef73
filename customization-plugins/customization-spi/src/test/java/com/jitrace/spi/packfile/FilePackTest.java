package com.jitrace.spi.packfile;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Circumstances;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Values;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilePackTest {
    private static final String FIELDS = """
            `fields`:[{`id`:`bar`,`of`:`product`,`type`:`number`,`unit`:`bar`,`label`:`Pressure`},
            {`id`:`zone`,`of`:`product`,`type`:`text`,`label`:`Zone`},
            {`id`:`grade`,`of`:`product`,`type`:`choice`,`label`:`Grade`,`choices`:[{`value`:`a`,`label`:{`en`:`First`,`zh-CN`:`一级`}},`b`]},
            {`id`:`heat`,`of`:`lot`,`type`:`text`,`label`:`Heat`}],
            `steps`:[{`id`:`wash`,`label`:`Washing`}],""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `product.bar`,`is`,`16.10`                     | true
            `product.bar`,`is`,[9,16.1]                    | true
            `product.bar`,`is-not`,[9,16.1]                | false
            `product.bar`,`is-not`,9                       | true
            `product.bar`,`above`,9                        | true
            `product.bar`,`above`,16.1                     | false
            `product.bar`,`at-least`,16.1                  | true
            `product.bar`,`below`,16.1                     | false
            `product.bar`,`at-most`,16.1                   | true
            `product.zone`,`is`,`DE`                       | true
            `product.zone`,`is`,{`fact`:`step.country`}    | true
            `product.grade`,`is`,`b`                       | false
            `lot.heat`,`empty`                             | true
            `lot.heat`,`is-not`,`H1`                       | false
            `product.zone`,`is-not`,{`fact`:`lot.heat`}    | false
            `item.gtin`,`is`,`9520123456788`               | true
            `item.lot`,`is`,`L1`                           | true
            `item.days-left`,`is`,8                        | true
            `item.best-before`,`above`,{`fact`:`item.today`} | true
            `item.expires`,`below`,`2099-01-01`            | false
            `item.status`,`is`,`released`                  | true
            `item.stolen`,`is`,true                        | true
            `item.recalled`,`is`,true                      | false
            `step.market`,`is`,`DE`                        | true
            `step.region`,`is`,`DE-BY`                     | true
            `step.by-brand`,`is`,`no`                      | true
            `last.wash`,`set`                              | true
            `last.wash.days`,`is`,2.5                      | true
            `last.wash.same-party`,`is`,`no`               | true
            `last.wash.country`,`set`                      | false
            `last.ship.by-brand`,`is`,`no`                 | false
            """)
    void aRowHoldsAsItReads(String row, boolean holds) {
        assertThat(item("`when`:[[" + row + "]],`text`:`T`").check("sell")).hasSize(holds ? 1 : 0);
        assertThat(item("`require`:[[" + row + "]],`text`:`T`").check("sell")).hasSize(holds ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "It's {0}",
                "{0}'s",
                "'{0}'",
                "''{0}''",
                "{ {0} }",
                "{{0}}",
                "{'{0}'}",
                "'{'{0}",
                "{0}{0}",
                "}{0}{",
                "{0,number} {0}",
                "{10} {0}",
                "{7} {0}",
                "<b>#{1 + 1}</b> ${x} %s {0}",
                "“{0}”不合格"
            })
    void quotesAndBracesStayAsTheyWereTyped(String text) {
        assertThat(item("`text`:`" + text + "`,`arguments`:[`product.zone`]").sentences("sell", Locale.ENGLISH))
                .containsExactly(text.replace("{0}", "de"));
        assertThat(item("`text`:`" + text + "`").sentences("sell", Locale.ENGLISH))
                .containsExactly(text);
    }

    @Test
    void aValueIsNeverReadAsAPattern() {
        TestItem item = item("`text`:`{0}!`,`arguments`:[`product.zone`,`product.bar`]");
        item.product = Map.of("zone", "'{1}", "bar", "1");
        assertThat(item.sentences("sell", Locale.ENGLISH)).containsExactly("'{1}!");
    }

    @Test
    void argumentsAreWrittenInTheReadersLanguage() {
        TestItem item = item("""
                `text`:{`en`:`{0}|{1}|{2}|{3}|{4}|{5}`,`zh`:`{1}，{2}，{3}`},
                `arguments`:[`product.bar`,`product.grade`,`item.best-before`,`item.stolen`,`last.wash.days`,`lot.heat`]""");
        assertThat(item.sentences("sell", Locale.ENGLISH)).containsExactly("16.1\u00a0bar|First|March 11, 2027|Yes|2|");
        assertThat(item.sentences("sell", Locale.SIMPLIFIED_CHINESE)).containsExactly("一级，2027年3月11日，是");
    }

    @Test
    void aRuleForTheGateAndForReceiptsFiresOnce() {
        TestItem item =
                new TestItem(TestItem.file("`rules`:[{`id`:`r`,`at`:[`gate`,`receive`],`effect`:`note`,`text`:`T`}]"));
        item.circumstances = new Circumstances(Circumstances.Checkpoint.GATE, Set.of(), Set.of());
        assertThat(item.check("receive")).containsExactly("NOTE x.r");
    }

    @Test
    void aVerdictGetsOnlyItsOwnRules() {
        TestItem item = new TestItem(TestItem.file("""
                `files`:[{`id`:`lab`,`label`:`Lab report`}],
                `rules`:[{`id`:`r`,`at`:[`verdict`],`require`:[[`file.lab`,`set`]],`effect`:`warn`,`text`:`T`},
                {`id`:`other`,`at`:[`sell`],`effect`:`stop`,`text`:`T`}]"""));
        assertThat(item.pack.verdictReasons(item.context())).containsExactly(Finding.warn("x.r"));
        assertThat(item.pack.verdictReasons(
                        item.context(), new Circumstances(Circumstances.Checkpoint.NONE, Set.of(), Set.of("lab"))))
                .isEmpty();
    }

    @Test
    void aClosedFieldIsNeitherRequiredNorLimited() {
        TestItem item = new TestItem(TestItem.file("""
                `steps`:[{`id`:`test`,`label`:`Test`,`fields`:[
                {`id`:`old`,`type`:`number`,`label`:`Old`,`min`:1,`required`:true,`closed`:true},
                {`id`:`new`,`type`:`number`,`label`:`New`,`max`:5}]}]"""));
        assertThat(item.pack.businessSteps().getFirst().attributes()).noneMatch(ProductAttribute::required);
        assertThat(item.pack.passes(item.step("test", Map.of("new", "5")), item.context()))
                .isTrue();
        assertThat(item.pack.passes(item.step("test", Map.of("new", "5.1")), item.context()))
                .isFalse();
    }

    /** A stolen item that the brand washed 60 hours ago, in a shop in Bavaria. */
    private static TestItem item(String rule) {
        TestItem item = new TestItem(
                        TestItem.file(FIELDS + "`rules`:[{`id`:`r`,`at`:[`sell`],`effect`:`warn`," + rule + "}]"))
                .record("wash");
        item.product = Map.of("bar", "16.1", "zone", "de", "grade", "a");
        item.lot = Optional.of(new ItemContext.Lot(
                "L1", Optional.empty(), Optional.empty(), Optional.of(LocalDate.of(2027, 3, 11)), Values.NONE));
        item.flags = Set.of(ItemContext.Flag.STOLEN);
        item.now = TestItem.START.plus(Duration.ofHours(60));
        item.by = "shop";
        item.region = "DE-BY";
        return item;
    }
}
