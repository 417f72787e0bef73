package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;

/** A new brand that applies, validates its domain and opens its first account, all on its own applicant's page. */
final class Newcomer {
    private final PublicSite site;
    private final Browser browser;
    private String ownPage = "";

    Newcomer(PublicSite site, Browser browser) {
        this.site = site;
        this.browser = browser;
    }

    void applies() {
        try (Desk mei = Desk.stranger(site, browser, "/")) {
            fillIn(mei.click("apply"), "Helan Estate", "our domain").isRefused("Enter a domain of your own");
            assertThat(mei.page().getByTestId("domain")).hasAttribute("aria-invalid", "true");
            assertThat(mei.page().getByTestId("display")).hasValue("Helan Estate");
            mei.fill("domain", "https://www.helan-estate.example/shop")
                    .click("apply")
                    .isTold("Keep the address of this page.");
            assertThat(mei.page().getByTestId("record-name")).hasText("_jitrace.helan-estate.example");
            assertThat(mei.page().getByTestId("stage")).hasAttribute("data-stage", "RECEIVED");
            ownPage = mei.page().getByTestId("address").innerText();
            mei.click("look").isRefused("It is not there yet.");
            mei.fill("name", "A mistake").fill("gtin", "6921234500019").click("prepare");
            DeskSteps.tabTo(mei.page(), "remove-prepared").press("Enter");
            assertThat(mei.page().getByTestId("prepared")).hasCount(0);
            mei.fill("name", "Prepared rosé").fill("gtin", "6921234500002").click("prepare");
            assertThat(mei.page().getByTestId("prepared")).containsText("Prepared rosé");
            mei.inEachLook("day-application");
        }
    }

    /** The secret link of the applicant's page. */
    String ownPage() {
        return ownPage;
    }

    void provesTheDomain() {
        try (Desk mei = back()) {
            site.publish(
                    mei.page().getByTestId("record-name").innerText(),
                    mei.page().getByTestId("token").innerText());
            mei.click("look").isTold("Found: the domain is yours.");
            assertThat(mei.page().getByTestId("stage")).hasAttribute("data-stage", "PROVED");
        }
    }

    void opensTheAccount() {
        try (Desk mei = back()) {
            assertThat(mei.page().getByTestId("stage")).hasAttribute("data-stage", "ADMITTED");
            mei.click("open-account");
            String link = mei.page().url();
            mei.fill("password", "short").click("join").isRefused("12 to 200 characters");
            mei.fill("password", "password12345").click("join").isRefused("attackers try first");
            mei.fill("password", FirstDayWalk.PASSWORD).click("join").isTold("Your account is open.");
            mei.page().navigate(link);
            assertThat(mei.page().getByTestId("gone")).isVisible();
            mei.page().navigate(ownPage);
            assertThat(mei.page().getByTestId("stage")).hasAttribute("data-stage", "OPENED");
            assertThat(mei.page().getByTestId("open-account")).hasCount(0);
        }
    }

    /** Another applicant gets neither a name that looks like the brand's nor its prefix. */
    void cannotBeImitated() {
        try (Desk other = Desk.stranger(site, browser, "/console/apply.xhtml")) {
            fillIn(other, "He1an Estate", "other.example")
                    .isRefused("people would mix the two up")
                    .isRefused("one of these prefixes");
        }
    }

    private static Desk fillIn(Desk applicant, String name, String domain) {
        return applicant
                .fill("legal", "Helan Mountain Wines Ltd")
                .fill("display", name)
                .fill("domain", domain)
                .fill("prefixes", "69212345")
                .fill("contact", "Mei Lin")
                .fill("login", "mei@helan")
                .fill("codes", "2000")
                .click("apply");
    }

    private Desk back() {
        return Desk.stranger(site, browser, ownPage.substring(site.url().length()));
    }
}
