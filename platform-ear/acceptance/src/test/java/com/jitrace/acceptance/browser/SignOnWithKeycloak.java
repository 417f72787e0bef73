package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.DemoSite;
import com.jitrace.acceptance.Site;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Single sign-on with a real provider and the real clock. It waits for minutes, so it runs only by its name: see docs/develop/testing.md. */
class SignOnWithKeycloak {
    private static final String REALM = """
            {"realm":"works","enabled":true,"revokeRefreshToken":true,
             "groups":[{"id":"office","name":"office"},{"id":"audit","name":"audit"}],
             "users":[{"id":"lin","username":"lin","firstName":"Test","lastName":"Lin","email":"lin@works.example",
               "enabled":true,"groups":["/office"],"credentials":[{"type":"password","value":"of a test"}]}],
             "clients":[{"clientId":"jitrace","secret":"of-a-test","redirectUris":["SITE/sign-on/*"],
               "attributes":{"pkce.code.challenge.method":"S256"},
               "protocolMappers":[{"name":"groups","protocol":"openid-connect","protocolMapper":"oidc-group-membership-mapper",
                 "config":{"claim.name":"groups","full.path":"false","id.token.claim":"true"}}]}]}""";

    @Test
    void aPersonSignsInChangesTheRoleAndIsRemovedAtTheProvider() throws IOException {
        try (Keycloak keycloak = new Keycloak();
                DemoSite site = DemoSite.open("sign-on", Map.of("JITRACE_IDENTITY_PROVIDERS", keycloak.url()));
                Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright);
                Desk admin = Desk.signIn(site, browser, "brand-admin");
                Desk lin = Desk.stranger(site, browser, "/")) {
            keycloak.awaitStart();
            keycloak.administer("POST", "", REALM.replace("SITE", site.url()));
            String link = connect(admin, keycloak.url() + "/realms/works");
            Page page = lin.page();
            page.navigate(link);
            page.locator("#username").fill("lin");
            page.locator("#password").fill("of a test");
            page.locator("#kc-login").click();
            assertThat(page.getByTestId("who")).hasText("Test Lin");
            assertThat(lin.open("products").open("account").page().getByTestId("federated"))
                    .isVisible();
            assertThat(lin.open("mail").page().getByTestId("federated"))
                    .containsText("need an account with a password");
            assertThat(page.getByTestId("address")).hasCount(0);
            assertThat(lin.open("team").page().getByRole(AriaRole.MAIN))
                    .containsText("need an account with a password");
            keycloak.administer("PUT", "/works/users/lin/groups/audit", "");
            awaitSignedOut(site, page, "another group");
            lin.shown("public-sign-on").click("sign-on");
            assertThat(page.getByTestId("nav-security")).isVisible();
            assertThat(page.getByTestId("nav-products")).hasCount(0);
            keycloak.administer("DELETE", "/works/users/lin", "");
            awaitSignedOut(site, page, "removed");
            admin.open("team")
                    .shown("console-team-provider")
                    .click("disconnect")
                    .isTold("disconnected");
            lin.click("sign-on").isRefused("leads to no identity provider");
        }
    }

    private static String connect(Desk admin, String issuer) {
        admin.open("team")
                .fill("provider-issuer", issuer)
                .fill("provider-client", "jitrace")
                .fill("provider-BRAND_ADMIN", "office")
                .fill("provider-AUDITOR", "audit")
                .click("connect")
                .isRefused("secret")
                .shown("console-provider");
        return admin.fill("provider-secret", "of-a-test")
                .click("connect")
                .isTold("saved")
                .page()
                .getByTestId("sign-on-link")
                .innerText();
    }

    private static void awaitSignedOut(Site site, Page page, String why) {
        long begun = System.nanoTime();
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(5),
                        () -> page.request().get(site.url() + "/api/v1/notices").status() == 401))
                .as(why)
                .isTrue();
        System.out.println("sign-in: " + why + " at Keycloak, out here after "
                + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s");
        page.navigate(site.url() + "/console/home.xhtml");
    }
}
