package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Page;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;

/** A channel manager imports a dealer list in Chinese, finds dealers by number, ships to two, and lets one sign in. */
record DealerListWalk(BrandOffice office) {
    /** More than a menu or a page shows. */
    private static final int DEALERS = 70;

    void walk() {
        Desk desk = office.brandAt("partners?lang=zh-CN");
        importTheList(desk);
        changeDetails(desk);
        BrandOffice.Goods goods = office.goods(office.stock(2));
        shipAtTheDesk(desk, goods.code(0));
        shipWithThePhone(goods.code(1));
        office.program.settle();
        filterGoods(desk);
        Page page = office.go(desk, "partners?q=D-061").page();
        desk.click("renew").shown("dealers-link");
        assertThat(page.getByTestId("link")).containsText("/console/join.xhtml#");
        endAndHandOn(desk);
        reportASale(desk, goods.code(1));
    }

    private void importTheList(Desk desk) {
        String rows = IntStream.range(0, DEALERS)
                .mapToObj(n -> "D-%03d,示例商贸%d号,联系人%d,0000-%04d,示例路%d号,业务%d部,广东省汕头市".formatted(n, n, n, n, n, n % 3 + 1))
                .collect(Collectors.joining("\n"));
        desk.upload("file", "经销商.csv", "经销商编号,经销商名称,联系人,电话,地址,业务员,销售区域\n" + rows)
                .click("take-file")
                .shown("dealers-preview")
                .click("import-commit");
        assertThat(desk.page().getByTestId("import-receipt")).containsText("合作伙伴：" + DEALERS, BrandOffice.SOON);
        office.program.settle();
        office.go(desk, "partners?sort=-number").shown("dealers-list");
        assertThat(desk.page().getByTestId("to-partner").first()).hasText("示例商贸69号");
        desk.fill("name", "单独添加商行")
                .fill("places", "河南省")
                .fill("new-number", "D-007")
                .click("admit")
                .shown("dealers-add");
        assertThat(desk.page().locator("#dialog-admit")).containsText("示例商贸7号已使用此编号");
        desk.fill("new-number", "X-1").click("admit").isTold("单独添加商行");
    }

    private void changeDetails(Desk desk) {
        Page page = desk.fill("filter-q", "D-061").page();
        assertThat(page.getByTestId("to-partner")).hasCount(1);
        desk.click("to-partner")
                .fill("details-contact", "新联系人")
                .click("save-details")
                .isTold("资料已保存")
                .shown("dealers-opened");
        assertThat(page.getByTestId("partner-details")).containsText("D-061 · 新联系人 · 0000-0061");
    }

    private void shipAtTheDesk(Desk desk, String code) {
        office.go(desk, "goods").fill("codes", code).click("act-ship").chooseLabel("to", "D-061");
        assertThat(desk.page().getByTestId("to")).hasValue("示例商贸61号 · D-061");
        desk.shown("dealers-ship").click("ship");
        assertThat(desk.page().getByTestId("notice")).isVisible();
    }

    private void shipWithThePhone(String code) {
        FreshBrand site = office.site;
        try (Phone phone = new Phone(site, site.browser(), "zh-CN")) {
            phone.open("/console/")
                    .type("name", site.user("brand-user"))
                    .type("password", site.password("brand-user"))
                    .tap("sign-in");
            assertThat(phone.page().getByTestId("who")).isAttached();
            phone.open("/m/#work").type("city", "Hamburg").tap("place.find", "next", "work.shipments");
            phone.type("code", code)
                    .tap("work.add")
                    .type("receiver", "商贸6")
                    .tap("work.record")
                    .sees("field.receiver");
            assertThat(phone.page().locator("[data-state=scanned]")).hasCount(1);
            assertThat(phone.page().locator("[name=to]:checked")).hasCount(0);
            phone.type("receiver", "d062").tap("work.record").sees("work.recorded");
        }
    }

    private void filterGoods(Desk desk) {
        Page page = office.go(desk, "goods").fill("filter-who", "D-062").page();
        assertThat(page.getByTestId("filter-with").locator("option")).hasCount(2);
        desk.chooseLabel("filter-with", "示例商贸62号 · D-062");
        assertThat(page.locator("main table").first()).not().containsText("示例商贸61号");
        assertThat(page.locator("main table").first()).containsText("示例商贸62号");
        desk.shown("dealers-goods");
    }

    private void reportASale(Desk desk, String code) {
        office.go(desk, "goods").fill("codes", code).click("act-partner-sale").click("partner-sale");
        assertThat(desk.page().locator("#dialog-scan")).containsText("请选择售出地区");
        desk.fill("sold-in", "汕头市").click("partner-sale").isTold("已记录经销商售出");
        office.program.settle();
        Assertions.assertThat(ProofPanel.check(office.site.browser(), office.site.url() + "/c/" + code, same -> same))
                .startsWith("ok: ");
    }

    private void endAndHandOn(Desk desk) {
        office.go(desk, "partners?q=D-062")
                .click("to-end")
                .chooseLabel("to", "D-063")
                .fill("typed", "示例商贸62号")
                .shown("dealers-end")
                .click("end");
        office.program.settle();
        assertThat(office.go(desk, "partners?q=D-063").page().getByTestId("tier-stock"))
                .hasText("1");
    }
}
