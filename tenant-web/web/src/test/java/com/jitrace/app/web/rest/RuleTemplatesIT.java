package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.extension.editing.PackRuleWording;
import com.jitrace.app.extension.editing.RuleOperandReader;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.extension.editing.RuleSetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.spi.packfile.Condition;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.PackFile;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A brand copies the templates of the included packs into its own rules. */
class RuleTemplatesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final List<String> PACKS = List.of("battery", "food", "luxury", "parts", "pharma", "wine");

    @Test
    void allSixFitBesideOwnFieldsAndJudgeOnlyTheirOwnProducts() {
        TestBrand brand = TestBrand.fresh("Templates");
        SignedInUser admin = brand.organisation.person(Role.BRAND_ADMIN);
        TestRules.publish(admin, """
                {"format":1,"fields":[{"id":"category","of":"product","type":"number","label":"Category"}],
                "steps":[{"id":"test","label":"Test"},{"id":"ship","fields":[{"id":"order","type":"text","label":"Order"}]}]}""");
        for (String pack : PACKS) {
            assertThat(APPLICATION.as(
                            admin,
                            () -> APPLICATION.the(RuleSetDraftService.class).copyTemplate(pack)))
                    .as(pack)
                    .isInstanceOf(SaveResult.Stored.class);
        }
        TestRules.publish(
                admin,
                APPLICATION
                        .as(admin, () -> APPLICATION.the(RuleSetService.class).export(0))
                        .orElseThrow());

        Batch goods = brand.released(brand.product("Cheese"), 2);
        brand.admin.record(
                "steps",
                goods.all()
                        .and("step", "x.food-inspect")
                        .and("attributes", Body.of("x.food-result", "unfit").and("x.food-basis", "Mould")));
        brand.admin.record("sales", goods.items(0, 0).in(TestPartner.REGION));
        brand.admin.record(
                "products",
                Body.of("gtin", goods.gtin())
                        .and("name", "Cheese")
                        .and("attributes", Body.of("x.food-category", "soft-cheese")));
        assertThat(brand.admin
                        .post("sales", goods.items(1, 1).in(TestPartner.REGION))
                        .faults())
                .containsExactly("x.food-rejected");
    }

    @Test
    void eachRowOfATemplateComesBackFromItsFormUnchanged() {
        for (String pack : PACKS) {
            PackFile template =
                    APPLICATION.the(InstalledPackRegistry.class).template(pack).orElseThrow();
            List<Condition> rows = template.rules().stream()
                    .flatMap(rule -> Stream.concat(rule.when().stream(), rule.require().stream()))
                    .filter(row -> row.operator().needsOperand())
                    .toList();
            for (Language language : Language.CONSOLE) {
                PackRuleWording wording = new PackRuleWording(template, Map.of(), Texts.in(language));
                assertThat(rows).isNotEmpty().allSatisfy(row -> {
                    Fact fact = wording.facts().find(row.fact()).orElseThrow();
                    assertThat(new RuleOperandReader(wording).read(fact, wording.operand(fact, row.operand())))
                            .isEqualTo(row.operand());
                });
            }
        }
    }
}
