package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.launcher.process.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What people do with their accounts, in a browser, with a mail server. */
class AccountsIT {
    private static final String PASSWORD = "four words that do not rhyme";

    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    @Test
    void aKnownAndAnUnknownNameGetTheSameTextAndStatus() throws IOException {
        new WrongPasswords(site).compareAnswers();
    }

    @Test
    @Tag("benchmark")
    void aKnownAndAnUnknownNameTakeTheSameTime() throws IOException {
        new WrongPasswords(site).compareTimes();
    }

    @Test
    void aColleagueIsInvitedByMailReplacesThePasswordAndChoosesAnotherAddress() {
        try (Desk admin = Desk.signIn(site, "brand-admin");
                Desk mia = Desk.stranger(site, "/console/apply.xhtml")) {
            assertThat(mia.page().getByTestId("mail")).isVisible();
            invite(admin, "unknown", "no address").isRefused("Enter one mail address");
            admin.fill("mail", "unknown@demo.example").click("invite").isTold("on its way");
            invite(admin, "mia", "mia@demo.example").isTold("on its way");
            mia.page().navigate(link("mia@demo.example", 1));
            assertThat(mia.page().getByTestId("invited-by"))
                    .hasText(admin.page().getByTestId("who").innerText());
            mia.fill("password", "a lamp beside seven rivers")
                    .click("join")
                    .click("to-forgot")
                    .inBoth("public-forgot");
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
            mia.click("confirm-address").isTold("confirmed").inBoth("console-mail");
            assertThat(mia.page().getByTestId("own-address")).hasText("new@demo.example");
            assertThat(mia.page().getByTestId("pace-ALERTS")).hasValue("DAILY");
            mia.click("remove-address").isTold("removed");
            admin.open("team").shown("console-team-mail");
            assertThat(admin.page().getByTestId("mail-fault")).hasText("550 no such mailbox");
            admin.click("withdraw-unknown").isTold("withdrawn");
        }
    }

    @Test
    void aPasskeyIsMadeUsedLostAndRecovered() throws Exception {
        try (PasskeyWalk walk = new PasskeyWalk(site, site.browser())) {
            walk.walk();
        }
    }

    @Test
    void aBrandTakesEverythingAlongAnnouncesItsEndAndStays(@TempDir Path folder) throws Exception {
        new LeavingWalk(site, site.browser(), folder.resolve("export.zip")).walk();
    }

    private static Desk invite(Desk admin, String login, String address) {
        admin.open("team").fill("login", login).fill("name", login).fill("mail", address);
        admin.page().locator("#dialog-invite [value=BRAND_USER]").check();
        return admin.click("invite");
    }

    private static String link(String address, int number) {
        assertThat(Deadline.await(
                        Duration.ofSeconds(90), () -> site.mail().to(address).size() >= number))
                .as("mail to " + address)
                .isTrue();
        return site.mail()
                .to(address)
                .get(number - 1)
                .replace("=\r\n", "")
                .replaceAll("(token|code)=3D(?=[\\w-]{43})", "$1=")
                .lines()
                .filter(line -> line.startsWith(site.url()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKeyIsReplacedAndRevokedAndTheLogHasIt() {
        try (Desk admin = Desk.signIn(site, "brand-admin")) {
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
            fitsTheManual(admin.shown("console-security").download("export-log"));
        }
    }

    private static int status(String key) {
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
