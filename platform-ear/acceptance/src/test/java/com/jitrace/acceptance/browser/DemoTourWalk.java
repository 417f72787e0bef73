package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.DemoPartsWalk;
import com.jitrace.acceptance.SharedSite;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;

/** A newcomer opens /demo and follows its three stories as they are written. */
record DemoTourWalk(SharedSite site) {

    void walk() {
        new DemoPartsWalk(site).theCellMakersNoticeReachesTheBikeMaker();
        // without the site's header of a proxy, because the demo is shown to this machine only
        String url = site.url();
        try (Desk newcomer = Desk.stranger(() -> url, site.browser(), "/demo")) {
            Page page = newcomer.page();
            page.waitForCondition(() -> !page.reload().text().contains("still being created"));
            assertThat(newcomer.shown("demo-tour").page().locator("main > .stories h2"))
                    .containsText(new String[] {"wine", "A part", "An own rule"});
            aBottle(newcomer);
            aPart(newcomer);
            anOwnRule(newcomer);
        }
    }

    private void aBottle(Desk newcomer) {
        Page page = newcomer.page();
        signIn(newcomer, "bottle.alerts");
        assertThat(page.getByTestId("alert").first())
                .containsText("31 items of Bodegas del Puerto were checked in Poland");

        page.navigate(site.url() + "/demo/tour?lang=zh-CN");
        Locator story = page.locator("main > .stories section").first();
        assertThat(story).hasId("baijiu");
        try (Phone phone = new Phone(site, site.browser(), "zh-CN").withoutLooking()) {
            Page scanned = phone.open(link(story, "bottle.copy")).page();
            assertThat(scanned.getByTestId("verdict")).hasAttribute("data-state", "REPEATED");
            phone.open(link(story, "bottle.scan"));
            assertThat(scanned.getByTestId("verdict")).hasAttribute("data-state", "MATCH");
            assertThat(scanned.getByTestId("picture")).hasCount(3);
            assertThat(scanned.getByTestId("video")).isVisible();
            assertThat(scanned.locator("main")).containsText("浓香型");

            // after the cap's scan, nothing is typed
            scanned.context().grantPermissions(List.of("geolocation"));
            scanned.context().setGeolocation(PositionComparisonIT.SHANTOU);
            phone.open(link(story, "baijiu.own")).tap("use-hidden").read("opened-place");
            phone.tap("use-hidden");
            assertThat(scanned.getByTestId("voucher")).containsText("DEMO-");
            String voucher = phone.read("voucher");
            phone.tap("claim").sees("claim.public").page().reload();
            phone.sees("claim.public").tap("next").sees("yours").page().goBack();
            assertThat(phone.tap("use-hidden").page().getByTestId("voucher"))
                    .containsText(voucher.replaceFirst("(?s).*DEMO-", "DEMO-"));
            assertThat(phone.open(link(story, "bottle.scan")).page().getByTestId("my-voucher"))
                    .isVisible();
            phone.open(link(story, "bottle.hand-on")).sees("state.fine");
        }
    }

    private void aPart(Desk newcomer) {
        Page page = newcomer.page();
        signIn(newcomer, "part.supplier");
        assertThat(page.getByTestId("part-record")).containsText("48.9 mm");

        String cork = signIn(newcomer, "part.gate");
        newcomer.fill("scan", cork).page().keyboard().press("Enter");
        assertThat(page.getByTestId("answer")).containsText("Natural cork 49");
        new OrganisationClient(site, site.apiKey("brand-admin")).settle();

        String[] codes = signIn(newcomer, "part.assemble").split("\n", 2);
        newcomer.fill("item", codes[0])
                .fill("parts", codes[1])
                .click("assemble")
                .isTold("as built in");
        new OrganisationClient(site, site.apiKey("brand-admin")).settle();

        signIn(newcomer, "part.back");
        assertThat(page.locator("main")).containsText("Natural cork 49");
        assertThat(page.locator("main")).containsText("Nordlicht Handel");
    }

    private void anOwnRule(Desk newcomer) {
        ship(newcomer, "rule.refused").isRefused("No passed pressure test.");
        newcomer.fill("codes", signIn(newcomer, "rule.test"))
                .fill("attribute-x.bar", "24")
                .click("record-step")
                .isTold("recorded");
        ship(newcomer, "rule.shipped").isTold("recorded as shipped");
    }

    private Desk ship(Desk newcomer, String step) {
        return newcomer.fill("codes", signIn(newcomer, step))
                .click("act-ship")
                .chooseLabel("to", "Example Pump Trade")
                .click("ship");
    }

    private static String link(Locator story, String step) {
        return story.getByTestId(step).locator("a").getAttribute("href");
    }

    /** Presses the step's button; returns the codes that the step shows. */
    private String signIn(Desk newcomer, String id) {
        Page page = newcomer.page();
        page.navigate(site.url() + "/demo/tour?lang=en");
        Locator step = page.getByTestId(id).first();
        String codes = String.join("", step.locator("code").allInnerTexts());
        step.locator("button").click();
        page.waitForURL("**/console/**");
        PageReadiness.await(page);
        return codes;
    }
}
