package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.jitrace.acceptance.browser.DeskSteps.row;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Running;
import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Two shafts are built into an item, traced both ways, shown to the consumer, and recalled by their delivery. */
final class AssemblyWalk {
    private final FreshBrand site;
    private final OrganisationClient maker;
    private final Desk admin;
    private final List<String> shafts;
    private final String batch;
    private final String product;
    private final String item;
    private final String link;

    /** @param shafts the first part of a batch and another one, both in stock */
    AssemblyWalk(FreshBrand site, OrganisationClient maker, Desk admin, List<String> shafts) {
        this.site = site;
        this.maker = maker;
        this.admin = admin;
        this.shafts = shafts;
        batch = shafts.getFirst().substring(0, 5);
        product = Makers.product(maker, site.gtin(1));
        String[] label = Makers.released(site, maker, product, 1).getFirst();
        item = label[2];
        link = label[3];
    }

    void writeTheBill(String part) {
        go(admin, "bill?product=" + product)
                .choose("bill-part", part)
                .fill("bill-quantity", "2")
                .choose("bill-part-2", Makers.product(maker, site.gtin(2)))
                .choose("bill-tracing-2", "NONE")
                .click("bill-save")
                .isTold("Version 1 is saved.");
        assertThat(admin.page().getByTestId("bill-shown")).hasText(new String[] {"Not shown", "Not shown"});
        assertThat(preview()).doesNotContain("What is inside");
        admin.click("bill-turn").isTold("Version 2 is saved.");
        assertThat(row(admin, ShaftSupplyWalk.NAME).getByTestId("bill-shown")).hasText("Shown");
        assertThat(preview()).contains("What is inside");
    }

    private String preview() {
        return admin.page()
                .request()
                .get(site.url() + "/console/preview?state=OPEN&lang=en&product=" + product)
                .text();
    }

    void assemble() {
        String parts = String.join("\n", shafts);
        go(admin, "assemble").fill("item", item).fill("parts", parts).click("compare");
        assertThat(admin.shown("bench").page().getByTestId("bench-state")).hasText("Everything fits.");
        admin.fill("item", item)
                .fill("parts", parts)
                .fill("goods-region", "Bavaria")
                .click("assemble")
                .isTold("2 parts are on their way");
        assertThat(admin.page().getByTestId("goods-region")).hasValue("DE-BY · Bavaria, Germany");
        maker.settle();
    }

    void trace(Path folder) throws IOException, InterruptedException {
        Page page = go(admin, "trace?way=forward&of=" + shafts.getLast()).page();
        assertThat(page.getByTestId("trace-row")).hasCount(2);
        assertThat(page.getByTestId("way-jump").last()).containsText("from Lisbon");
        assertThat(page.locator("main")).containsText(item.substring(0, 5));
        go(admin, "trace?way=back&of=" + item);
        assertThat(page.getByTestId("trace-row")).hasCount(3);
        assertThat(page.getByTestId("trace-table")).containsText(ShaftSupplyWalk.NAME);
        assertThat(page.locator("main svg")).not().hasCount(0);
        useTheTreeByKeyboard(page);
        new DossierWalk(site, folder).walk(admin);
    }

    private static void useTheTreeByKeyboard(Page page) {
        Locator nodes = page.locator(".ui-treenode-content");
        Keyboard keys = DeskSteps.tabTo(nodes.first());
        keys.press("ArrowLeft");
        assertThat(nodes.last()).isHidden();
        keys.press("ArrowRight");
        assertThat(nodes.last()).isVisible();
        keys.press("ArrowDown");
        assertThat(nodes.nth(1)).isFocused();
        DeskSteps.tabTo(nodes.locator("a").last()).press("Tab");
        assertThat(page.locator(".ui-tree:focus-within")).hasCount(0);
    }

    void holdAndRecall() throws IOException {
        try (Visitor visitor = new Visitor(site, site.browser())) {
            assertThat(visitor.read(link, "en")).contains("Not sold yet.").doesNotContain(batch, "S-0");
            assertThat(visitor.section("inside"))
                    .contains(ShaftSupplyWalk.NAME, "2 pieces · built in on ", "made by an authorised supplier")
                    .doesNotContain("Nordlicht");

            maker.post(
                    "/api/v1/holds", "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":0,\"reason\":\"under test\"}");
            visitor.sees(link, "OPEN", "A part inside is being checked.", "内部有零件正在核查。");
            assertThat(visitor.text()).contains("所含零件", "2件", "由授权供应商制造");
            keep("OPEN", "part-held");

            go(admin, "recalls")
                    .fill("contents-of", batch)
                    .fill("contents-reason", "The shaft can break")
                    .fill("contents-remedy", "Bring it to a workshop")
                    .fill("contents-confirmation", batch)
                    .click("contents-recall")
                    .isTold("Another administrator decides.");
            Makers.approveAll(site);
            visitor.sees(link, "RECALLED", "The shaft can break. Bring it to a workshop", "产品召回：请停止使用。");
            keep("RECALLED", "part-recalled");
            assertThat(visitor.read(link, "en")).contains("has recalled this part");
        }
    }

    /** Copies the visitor's screenshot to the documentation, if {@code -Djitrace.screens=true} asks for it. */
    private static void keep(String state, String name) throws IOException {
        if (Boolean.getBoolean("jitrace.screens")) {
            Files.copy(
                    Path.of("target/screenshots", "public-" + state + "-en.png"),
                    Running.root().resolve("docs/screens/" + name + ".png"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
