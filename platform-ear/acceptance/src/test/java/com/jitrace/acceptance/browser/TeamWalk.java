package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Team;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.stream.Collectors;

/** People manage their accounts and those of their colleagues, and their open sessions end when they must. */
final class TeamWalk {
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(60);
    private static final String NEW_PASSWORD = "a lamp beside seven rivers";

    private final BrandOffice office;
    private final FreshBrand site;

    TeamWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void appointAndErase() {
        String clerk = site.user("clerk");
        Desk admin = office.partnerAt("team").click("appoint-" + clerk).click("dismiss-" + clerk);
        OrganisationClient session = OrganisationClient.signedIn(site, "clerk");
        assertThat(status(session)).isEqualTo(200);
        admin.click("disable-" + clerk);
        assertThat(DeadlinePoller.await(ENDS_WITHIN, () -> status(session) == 401))
                .as("the open session ends")
                .isTrue();
        admin.chooseLabel("erased-member", clerk)
                .shown("erase-account")
                .click("erase-person")
                .isTold("The account is erased");
    }

    private static int status(OrganisationClient session) {
        return session.call("GET", "/api/v1/people/keys", "application/json", "")
                .statusCode();
    }

    /** A user may send a form before the page's scripts have run, or in a browser that runs none. */
    void workWithoutScript() throws IOException {
        try (BrowserContext plain = site.newContext(
                site.browser(),
                new Browser.NewContextOptions().setJavaScriptEnabled(false).setLocale("en"))) {
            Page page = plain.newPage();
            page.navigate(site.url() + "/console/");
            signIn(page, NEW_PASSWORD);
            assertThat(page.getByTestId("errors")).containsText("Name or password is not right.");
            signIn(page, Team.PASSWORD);
            page.getByTestId("nav-codes").click();
            page.getByTestId("opens-order").click();
            page.getByTestId("order").click();
            assertThat(page.getByTestId("errors")).containsText("There is no such product.");
            page.locator("dialog[open] [data-closes]").click();

            String cookies = plain.cookies().stream()
                    .map(cookie -> cookie.name + "=" + cookie.value)
                    .collect(Collectors.joining("; "));
            assertThat(statusWith(cookies)).isEqualTo(200);
            page.getByTestId("account-menu").click();
            page.getByTestId("sign-out").click();
            assertThat(page).hasURL(site.url() + "/console/signin.xhtml");
            assertThat(statusWith(cookies)).as("a copy of the ended session").isEqualTo(303);
        }
    }

    private void signIn(Page page, String password) {
        page.getByTestId("name").fill(site.user("brand-user"));
        page.getByTestId("password").fill(password);
        page.getByTestId("sign-in").click();
    }

    private int statusWith(String cookies) throws IOException {
        return site.send(HttpRequest.newBuilder(URI.create(site.url() + "/console/account.xhtml"))
                        .header("Cookie", cookies))
                .statusCode();
    }

    void changePassword() {
        try (Desk desk = Desk.signIn(site, "auditor")) {
            office.go(desk, "account?lang=zh-CN")
                    .fill("old-password", Team.PASSWORD)
                    .fill("new-password", NEW_PASSWORD)
                    .click("change-password")
                    .isTold("密码已更改");
        }
    }

    void confirmPasswordLink() {
        String link = OrganisationClient.signedIn(site, "operator")
                .post("/api/v1/password-links/organisations/" + site.partner().id(), "{}")
                .get("page")
                .getAsString();
        try (Desk holder = Desk.stranger(site, link);
                Desk second = Desk.signIn(site, "operator-2")) {
            assertThat(holder.page().getByTestId("gone")).isVisible();
            office.go(second, "organisations")
                    .shown("link-to-confirm")
                    .click("confirm-link-" + site.user("distributor"))
                    .isTold("The link is confirmed");
            holder.page().reload();
            holder.fill("password", "password1234").click("choose-password").isRefused("attackers try first");
        }
    }
}
