package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.launcher.process.DeadlinePoller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** What people do with their accounts, in a browser, with a mail server. */
record AccountWalk(FreshBrand site, Desk admin) {
    private static final String PASSWORD = "four words that do not rhyme";

    void aColleagueIsInvitedByMailReplacesThePasswordAndChoosesAnotherAddress() {
        try (Desk mia = Desk.stranger(site, "/console/apply.xhtml")) {
            assertThat(mia.page().getByTestId("mail")).isVisible();
            invite("unknown", "no address").isRefused("Enter one mail address");
            admin.fill("mail", "unknown@demo.example").click("invite").isTold("on its way");
            invite("mia", "mia@demo.example").isTold("on its way");
            mia.page().navigate(link("mia@demo.example", 1));
            assertThat(mia.page().getByTestId("invited-by"))
                    .hasText(admin.page().getByTestId("who").innerText());
            mia.fill("password", "a lamp beside seven rivers")
                    .click("join")
                    .click("to-forgot")
                    .shown("public-forgot");
            mia.fill("name", "mia").click("send-link").isTold("a link is on its way");
            mia.page().navigate(link("mia@demo.example", 2));
            mia.fill("password", PASSWORD)
                    .click("choose-password")
                    .fill("name", "mia")
                    .fill("password", PASSWORD)
                    .click("sign-in");
            mia.open("account")
                    .click("to-mail")
                    .choose("pace-ALERTS", "DAILY")
                    .click("save-paces")
                    .isTold("saved");
            mia.fill("address", "new@demo.example")
                    .fill("password", PASSWORD)
                    .click("ask-address")
                    .isTold("on its way");
            mia.page().navigate(link("new@demo.example", 1));
            mia.click("confirm-address").isTold("confirmed").shown("console-mail");
            assertThat(mia.page().getByTestId("own-address")).hasText("new@demo.example");
            assertThat(mia.page().getByTestId("pace-ALERTS")).hasValue("DAILY");
            mia.click("remove-address").isTold("removed");
            admin.open("team").shown("console-team-mail");
            assertThat(admin.page().getByTestId("mail-fault")).hasText("550 no such mailbox");
            admin.click("withdraw-unknown").isTold("withdrawn");
        }
    }

    private Desk invite(String login, String address) {
        admin.open("team").fill("login", login).fill("name", login).fill("mail", address);
        admin.page().locator("#dialog-invite [value=BRAND_USER]").check();
        return admin.click("invite");
    }

    private String link(String address, int number) {
        assertThat(DeadlinePoller.await(
                        Duration.ofSeconds(90), () -> site.mail().to(address).size() >= number))
                .as("mail to " + address)
                .isTrue();
        return site.mail()
                .to(address)
                .get(number - 1)
                .replace("=\r\n", "")
                .replace("confirm=3D", "confirm=")
                .lines()
                .filter(line -> line.startsWith(site.url()))
                .findFirst()
                .orElseThrow();
    }

    void aKeyIsReplacedAndRevokedAndTheLogHasIt() {
        admin.open("account").fill("label", "Line 4");
        admin.page().locator("[value=READ]").check();
        String old = admin.click("create-key").page().getByTestId("secret").innerText();
        String next = admin.click(admin.page().getByLabel("Replace: Line 4"))
                .shown("console-account")
                .page()
                .getByTestId("secret")
                .innerText();
        assertThat(List.of(status(old), status(next))).containsExactly(200, 200);
        admin.open("team").click(admin.page().getByLabel("Revoke: Line 4")).isTold("revoked");
        assertThat(List.of(status(old), status(next))).containsExactly(200, 401);
        admin.open("security").click("check-log").isTold("Each entry fits").fill("filter-q", "Line 4");
        assertThat(admin.page().getByTestId("event"))
                .hasText(new String[] {"revoked an API key", "replaced an API key", "created an API key"});
        assertThat(admin.page().getByTestId("event-address").first()).hasText(site.clientAddress());
        fitsTheManual(admin.download("export-log"));
    }

    private int status(String key) {
        return new OrganisationClient(site, key)
                .call("GET", "/api/v1/people/access", "application/json", "")
                .statusCode();
    }

    private static void fitsTheManual(String export) {
        assertThat(export).contains("KEY_ROTATED");
        String previous = "";
        for (String line : export.lines().toList()) {
            JsonObject entry = JsonParser.parseString(line).getAsJsonObject();
            UnaryOperator<String> of = name -> entry.get(name).getAsString();
            previous = sha256(String.join(
                    "\n",
                    previous,
                    of.apply("at"),
                    of.apply("kind"),
                    of.apply("account"),
                    of.apply("address"),
                    sha256(of.apply("who")),
                    sha256(of.apply("subject"))));
            assertThat(of.apply("hash")).isEqualTo(previous);
        }
    }

    private static String sha256(String text) {
        return Hash.over(text.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
