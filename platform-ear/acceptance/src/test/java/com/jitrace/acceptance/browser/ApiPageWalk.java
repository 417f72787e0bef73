package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Screenshots;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** The page on which a programmer reads and tries the REST interface. */
record ApiPageWalk(FreshBrand site) {
    void aCallIsTriedWithTheTypedKeyAndNeverWithTheSession(Desk programmer) {
        Page page = programmer.page();
        page.navigate(site.url() + "/openapi/ui#/Movements/getWorkplace");
        Locator call = page.locator("#operations-Movements-getWorkplace");
        Locator status = call.locator(".live-responses-table tbody .response-col_status");
        assertThat(call).containsText("Roles: BRAND_ADMIN, BRAND_USER, DISTRIBUTOR, SALESPERSON. Scope: READ.");
        call.getByText("Try it out").click();
        call.locator("button.execute").click();
        assertThat(status).hasText("401");

        page.locator("button.authorize").click();
        page.locator(".modal-ux input").fill(site.apiKey("brand-admin"));
        page.locator(".modal-ux button[type=submit]").click();
        page.locator(".modal-ux .btn-done").click();
        call.locator("button.execute").click();

        assertThat(status).hasText("200");
        assertThat(call.locator(".live-responses-table")).containsText("receivers");
        Screenshots.ofPage(page, "api-page");

        page.getByLabel("Search the calls").fill("post lift recall");
        assertThat(page.locator(".opblock [data-path='/api/v1/recalls/lifts']")).isVisible();
        assertThat(call).hasCount(0);
    }
}
