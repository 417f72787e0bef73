package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.DemoPartsWalk;
import com.jitrace.acceptance.SharedSite;
import com.microsoft.playwright.Page;

/** A newcomer opens /demo and reaches a story and two roles, each with one click. */
record DemoTourWalk(SharedSite site) {
    void walk() {
        // without the site's header of a proxy, because the demo is shown to this machine only
        String url = site.url();
        try (Desk newcomer = Desk.stranger(() -> url, site.browser(), "/demo")) {
            Page page = newcomer.shown("demo-tour").page();
            page.getByTestId("story-recall").locator("a").click();
            assertThat(page.locator(".verdict.red")).isVisible();

            page.navigate(site.url() + "/demo");
            page.getByTestId("story-recall").locator("button").click();
            assertThat(page.getByTestId("recall-reason")).containsText("glass splinters");
            page.getByTestId("to-progress").click();
            assertThat(page.locator("main")).containsText("Nordlicht Handel");

            page.navigate(site.url() + "/demo");
            page.getByTestId("story-copy").locator("button").click();
            page.waitForURL("**/console/alerts.xhtml");
            assertThat(page.getByTestId("alert").first())
                    .containsText("31 items of Bodegas del Puerto were checked in Poland");

            new DemoPartsWalk(site).theCellMakersNoticeReachesTheBikeMaker();
            page.navigate(site.url() + "/demo");
            page.getByTestId("story-part").locator("button").click();
            page.waitForURL("**/console/quality.xhtml");
            assertThat(page.locator("main")).containsText("Example Batteries");
            assertThat(page.locator("main")).not().containsText("Example Cells");
        }
    }
}
