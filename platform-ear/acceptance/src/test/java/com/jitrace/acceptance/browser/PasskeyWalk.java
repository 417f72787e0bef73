package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.BrandSite;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** A distributor with Chromium's virtual authenticator and an authenticator app. */
final class PasskeyWalk implements AutoCloseable {
    private static final String ROLE = "distributor";

    private final BrandSite site;
    private final String url;
    private final Desk desk;
    private final Page page;
    private final CDPSession devices;

    PasskeyWalk(BrandSite site, Browser browser) {
        this.site = site;
        String named = site.url().replace("127.0.0.1", "localhost");
        url = named;
        desk = Desk.signIn(() -> named, browser, site.user(ROLE), site.password(ROLE));
        page = desk.page();
        devices = page.context().newCDPSession(page);
        devices.send("WebAuthn.enable");
    }

    void walk() throws SQLException, GeneralSecurityException {
        JsonObject laptop = plugIn();
        desk.open("account").click("to-factors").fill("device", "Laptop").click("add-passkey");
        String recovery = page.getByTestId("recovery-code").first().innerText();
        desk.shown("console-factors").open("team").click("require-factor").isTold("saved");
        signsInWithThePasskeyAlone();
        aKeyNeedsItAgain();
        devices.send("WebAuthn.removeVirtualAuthenticator", laptop);
        plugIn();
        thePasswordAloneOpensNothing();
        desk.shown("console-confirm").click("use-passkey");
        assertThat(page.getByTestId("no-passkey")).isVisible();
        desk.fill("code", recovery).click("confirm").open("account").click("to-factors");
        desk.fill("device", "New laptop").click("add-passkey").isTold("saved");
        desk.click(page.getByLabel("Remove: Laptop"));
        assertThat(page.getByTestId("factor")).hasText("New laptop");
        assertThat(page.getByTestId("codes-left")).containsText("9");
        aPersonWithoutOneMustAddIt();
    }

    private JsonObject plugIn() {
        return devices.send(
                "WebAuthn.addVirtualAuthenticator",
                JsonParser.parseString(
                                "{options:{protocol:ctap2,transport:internal,hasResidentKey:true,hasUserVerification:true,isUserVerified:true}}")
                        .getAsJsonObject());
    }

    private void signsInWithThePasskeyAlone() throws SQLException {
        desk.click("sign-out");
        String sent = page.waitForRequest(request -> request.method().equals("POST"), () -> desk.click("use-passkey"))
                .postData();
        assertThat(page.getByTestId("who")).isVisible();
        desk.click("sign-out");
        change("UPDATE factor SET signatures = 0"); // like a device that does not count
        assertThat(page.request()
                        .post(
                                url + "/console/signin.xhtml",
                                RequestOptions.create()
                                        .setHeader("Origin", url)
                                        .setHeader("Content-Type", "application/x-www-form-urlencoded")
                                        .setData(sent))
                        .text())
                .as("the same answer again")
                .contains("This passkey was not accepted.");
        desk.click("use-passkey");
        assertThat(page.getByTestId("who")).isVisible();
    }

    private void aKeyNeedsItAgain() throws SQLException {
        change("UPDATE kept_session SET confirmed_at = 1 WHERE confirmed_at > 0");
        awaitOn("factors", "confirm-first");
        page.navigate(url + "/console/account.xhtml");
        desk.fill("label", "Till");
        page.locator("[value=READ]").check();
        desk.click("create-key").isRefused("needs your second factor again").shown("console-factor-due");
        // a virtual authenticator belongs to one tab, so the other tab is the one that waits
        Page form = page.context().newPage();
        form.navigate(url + "/console/account.xhtml?open=key");
        form.getByTestId("label").fill("Till");
        form.locator("[value=READ]").check();
        form.getByTestId("create-key").click();
        page.navigate(url + form.getByTestId("to-confirm").getAttribute("href"));
        page.bringToFront();
        desk.click("use-passkey").isTold("Confirmed");
        form.getByTestId("create-key").click();
        assertThat(form.getByTestId("secret")).containsText("jtk_");
        form.close();
        page.navigate(url + "/console/home.xhtml");
    }

    private void thePasswordAloneOpensNothing() {
        desk.click("sign-out")
                .fill("name", site.user(ROLE))
                .fill("password", site.password(ROLE))
                .click("sign-in");
        page.navigate(url + "/console/factors.xhtml");
        assertThat(page).hasURL(url + "/console/confirm.xhtml");
        assertThat(page.request().get(url + "/api/v1/people").status()).isEqualTo(401);
    }

    private void aPersonWithoutOneMustAddIt() throws SQLException, GeneralSecurityException {
        change("DELETE FROM factor");
        awaitOn("goods", "must-add");
        assertThat(page.request().get(url + "/api/v1/people").status()).isEqualTo(401);
        String secret =
                desk.fill("phone", "Phone").page().getByTestId("app-secret").innerText();
        desk.fill("code", "12").click("add-app").isRefused("not right").shown("console-factors-app");
        desk.fill("code", AuthenticatorApp.code(secret, 0)).click("add-app");
        assertThat(page.getByTestId("recovery-code")).hasCount(10);
        thePasswordAloneOpensNothing();
        desk.fill("code", AuthenticatorApp.code(secret, 1)).click("confirm");
        assertThat(page.getByTestId("who")).isVisible();
    }

    private void awaitOn(String name, String id) {
        page.navigate(url + "/console/" + name + ".xhtml");
        DeskSteps.until(desk, "[data-testid=" + id + "]", "");
        assertThat(page.getByTestId(id)).isVisible();
    }

    private void change(String sql) throws SQLException {
        try (Connection connection = site.connect("jitracecontrol");
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(sql)).isPositive();
        }
    }

    @Override
    public void close() {
        desk.close();
    }
}
