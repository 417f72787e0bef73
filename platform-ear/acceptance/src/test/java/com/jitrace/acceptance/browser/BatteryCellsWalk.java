package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A maker of battery packs works in Chinese: a day's 50,000 cells come in by the lot, and a complaint about a pack ends with their supplier. */
final class BatteryCellsWalk {
    private static final int LOTS = 25;
    private static final int FAILING_LOT = 7;
    private static final String CELL = "电芯 21700";
    private static final String GATE = "电芯收货口";

    private final FreshBrand site;
    private final OrganisationClient maker;
    private final String cell;

    BatteryCellsWalk(FreshBrand site, OrganisationClient maker) {
        this.site = site;
        this.maker = maker;
        this.cell = product(CELL);
    }

    void walk() {
        String supplier = partner("宁海电芯", "SUPPLIER");
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            try {
                setUp(go(desk, "parts?lang=zh-CN"), supplier);
                receive(desk, enterSheet(desk));
                changeTheGate(desk);
                followTheComplaint(desk, buildPacks(desk));
            } finally {
                go(desk, "home?lang=en");
            }
        }
    }

    private void setUp(Desk desk, String supplier) {
        desk.chooseLabel("part-product", CELL)
                .choose("part-tracing", "LOT")
                .fill("part-characteristics", "电压；3.6；-0.1；+0.1；V\n内阻；20；-5；+5；mΩ")
                .click("part-save");
        maker.post("/api/v1/allotments", Makers.allot(supplier, cell, 50_000));
        Makers.gate(maker, GATE, cell);
        go(desk, "gates")
                .click(desk.page()
                        .locator("[data-testid=plans] tr", containing(CELL))
                        .getByTestId("to-plan"))
                .fill("plan-size", "3")
                .fill("plan-acceptance", "3")
                .click("save-plan")
                .isRefused("小于样本量")
                .fill("plan-acceptance", "1")
                .shown("cells-plan")
                .click("save-plan")
                .isTold("抽样方案已保存");
    }

    /** Returns the batch of the sheet. */
    private String enterSheet(Desk desk) {
        String rows = IntStream.rangeClosed(1, LOTS)
                .mapToObj(number -> lot(number) + ",2000,2099-03-01,3.61,19.8\n")
                .collect(Collectors.joining());
        go(desk, "suppliers")
                .chooseLabel("sheet-supply", CELL + " · 宁海电芯")
                .upload("file", "送货单.csv", "批号,数量,有效期,电压 (V),内阻 (mΩ)\n" + rows + "合计,50000,,,\n审核：,,,,\n")
                .click("sheet-check")
                .shown("cells-sheet")
                .click("import-commit");
        await(() -> maker.get("/api/v1/supplier-sheets").toString().contains("FINAL"));
        JsonObject sheet = Makers.row(maker.get("/api/v1/supplier-sheets"), "product", cell);
        assertThat(sheet.get("pieces").getAsInt()).isEqualTo(50_000);
        return sheet.get("batch").getAsString();
    }

    private void receive(Desk desk, String sheet) {
        String gate =
                Makers.row(maker.get("/api/v1/gates"), "name", GATE).get("id").getAsString();
        Page page = go(desk, "receive?gate=" + gate).page();
        GateDesk.connected(page);
        long begun = System.nanoTime();
        for (int number = 1; number <= LOTS; number++) {
            GateDesk.wedge(page, "%s-%03d".formatted(sheet, number));
            boolean fails = number == FAILING_LOT;
            measure(page, number, 0, "3600 mV");
            measure(page, number, 1, fails ? "3.2" : "3.59");
            measure(page, number, 2, fails ? "3.1" : "3,62");
            GateDesk.answered(page, fails ? "QUARANTINE" : "ACCEPT", lot(number) + "：样本量 3，已测 3 件");
            if (fails) {
                GateDesk.answered(page, "QUARANTINE", "整批已拦下");
                desk.shown("cells-stopped");
            }
        }
        System.out.println("cells: 25 scans and 75 samples in "
                + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s");
        assertThat(page.getByTestId("count-ACCEPT")).hasText("24");
        assertThat(page.getByTestId("count-QUARANTINE")).hasText("1");
        maker.settle();
        assertThat(go(desk, "aside").shown("cells-aside").page().locator("[data-live=holds]"))
                .containsText("批次 " + lot(FAILING_LOT) + " · " + CELL);
        assertThat(desk.page().getByTestId("held-label")).hasCount(0);
    }

    private static void measure(Page page, int lot, int measured, String voltage) {
        GateDesk.answered(page, "QUARANTINE", lot(lot) + "：样本量 3，已测 " + measured + " 件");
        assertThat(page.locator("#value-0")).isFocused();
        page.locator("#values [data-name=电压]").fill(voltage);
        page.locator("#values [data-name=内阻]").fill("20.1");
        page.keyboard().press("Enter");
    }

    private void changeTheGate(Desk desk) {
        clickAtGate(go(desk, "gates"), "to-change")
                .fill("gate-site", "二号库")
                .shown("cells-change")
                .click("change-gate")
                .isTold("已修改");
        clickAtGate(desk, "to-close").shown("cells-close").click("close-gate").isTold("已关闭");
        clickAtGate(desk, "gate-history").shown("cells-history");
        assertThat(desk.page().getByTestId("history")).containsText("电压 3.62 V");
        clickAtGate(desk, "reopen-gate").isTold("重新开启");
        assertThat(desk.page().locator("tr", containing(GATE))).containsText("二号库");
    }

    private static Desk clickAtGate(Desk desk, String button) {
        return desk.click(desk.page().locator("tr", containing(GATE)).getByTestId(button));
    }

    /** Three packs have cells of the first lot, and the fourth of the second. Returns the code of the first pack. */
    private String buildPacks(Desk desk) {
        String pack = product("电池包 48V");
        List<String[]> packs = Makers.released(site, maker, pack, 4);
        maker.post(
                "/api/v1/assemblies/bills/" + pack,
                "{\"lines\":[{\"part\":\"%s\",\"quantity\":52,\"tracing\":\"LOT\"}]}".formatted(cell));
        String sheet = Makers.row(maker.get("/api/v1/supplier-sheets"), "product", cell)
                .get("batch")
                .getAsString();
        go(desk, "assemble").page().keyboard().type(packs.getFirst()[2] + "\n%s-%03d".formatted(sheet, FAILING_LOT));
        assertThat(desk.click("compare").page().locator("main")).containsText("冻结");
        for (int index = 0; index < packs.size(); index++) {
            go(desk, "assemble")
                    .page()
                    .keyboard()
                    .type(packs.get(index)[2] + "\n" + sheet + (index < 3 ? "-001" : "-002"));
            desk.click("assemble").isTold("52");
        }
        maker.settle();
        String batch = Makers.row(maker.get("/api/v1/batches"), "product", pack)
                .get("ref")
                .getAsString();
        ship(batch, 0, 0, partner("顺风车业", "DISTRIBUTOR"), "PO-A1");
        ship(batch, 1, 2, partner("远达电动", "DISTRIBUTOR"), "PO-B7");
        ship(batch, 3, 3, partner("无关客户", "DISTRIBUTOR"), "PO-C3");
        return packs.getFirst()[2];
    }

    private void followTheComplaint(Desk desk, String pack) {
        go(desk, "trace?way=back&of=" + pack)
                .click("trace-notice")
                .fill("quality-customer", "顺风车业")
                .fill("quality-words", "电池包鼓包")
                .fill("quality-remedy", "查明原因")
                .choose("quality-severity", "MAJOR")
                .click("quality-give")
                .click("quality-notice");
        assertThat(desk.page().getByTestId("lots-inside")).containsText(lot(1));
        desk.click("to-add-lot").click("complaint-add");
        assertThat(desk.page().getByTestId("affected-products").innerText())
                .contains("顺风车业", "PO-A1", "远达电动", "PO-B7")
                .doesNotContain("无关客户");
        String notice = desk.click("quality-hold").click("quality-send").page().url();
        String link = desk.click("to-claim-link")
                .click("make-link")
                .page()
                .getByTestId("claim-link")
                .innerText();
        try (Desk supplier = Desk.stranger(site, link.substring(site.url().length()))) {
            supplier.fill("claim-name", "质量部")
                    .fill("claim-words", "确认是我方问题")
                    .fill("measure-rootCause", "焊头磨损")
                    .choose("claim-decision", "accept")
                    .shown("cells-claim")
                    .click("send");
            assertThat(supplier.page().getByTestId("claim-done")).isVisible();
        }
        desk.page().navigate(notice);
        assertThat(desk.shown("cells-answered")
                        .page()
                        .getByTestId("notice-claim")
                        .innerText())
                .contains("宁海电芯", "焊头磨损");
        assertThat(desk.page().getByTestId("quality-parts")).hasCount(0);
        assertThat(desk.page()
                        .waitForDownload(() -> desk.page().getByTestId("eightd").click())
                        .suggestedFilename())
                .endsWith(".pdf");
    }

    private void ship(String batch, int first, int last, String customer, String order) {
        maker.post(
                "/api/v1/shipments",
                "{\"batch\":\"%s\",\"first\":%d,\"last\":%d,\"to\":\"%s\",\"advice\":{\"order\":\"%s\"}}"
                        .formatted(batch, first, last, customer, order));
        maker.settle();
    }

    private String product(String name) {
        JsonObject made = maker.post("/api/v1/internal-products", "{\"name\":\"" + name + "\"}");
        maker.settle();
        return made.getAsJsonArray("ids").get(0).getAsString();
    }

    private String partner(String name, String preset) {
        String party = maker.post(
                        "/api/v1/tiers",
                        "{\"name\":\"%s\",\"preset\":\"%s\",\"places\":[\"*\"]}".formatted(name, preset))
                .get("party")
                .getAsString();
        maker.settle();
        await(() -> maker.get("/api/v1/partners/authorisations").toString().contains(party));
        return party;
    }

    private static void await(BooleanSupplier done) {
        assertThat(DeadlinePoller.await(Duration.ofMinutes(2), done::getAsBoolean))
                .isTrue();
    }

    private static String lot(int number) {
        return "C2701%02d".formatted(number);
    }

    private static Page.LocatorOptions containing(String text) {
        return new Page.LocatorOptions().setHasText(text);
    }
}
