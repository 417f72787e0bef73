package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Site;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;

/** Operators change the validators in a browser, and a consumer checks a proof there. */
public final class NetworkPages implements AutoCloseable {
    private final Site site;
    private final JsonArray signIns;
    private final Playwright playwright = Playwright.create();
    private final Browser browser = ChromiumFinder.launch(playwright);

    /** @param signIns of the demo */
    public NetworkPages(Site site, JsonArray signIns) {
        this.site = site;
        this.signIns = signIns;
    }

    private Desk signIn(String role) {
        JsonObject person = signIns.getValuesAs(JsonObject.class).stream()
                .filter(row -> row.getString("role").equals(role))
                .findFirst()
                .orElseThrow();
        return Desk.signIn(site, browser, person.getString("user"), person.getString("password"));
    }

    public void add(String name, String key) {
        try (Desk operator = signIn("operator")) {
            operator.open("network").shown("console-network-newcomer");
            assertThat(operator.page().getByTestId("followers").textContent()).contains(name);
            operator.fill("validator-key", key).click("add-validator").isTold("It is proposed.");
        }
        approve("Add a validator");
    }

    public void remove(String name) {
        try (Desk operator = signIn("operator")) {
            operator.open("network")
                    .page()
                    .locator("[data-testid=remove-validator][value='" + name + "']")
                    .click();
            operator.isTold("It is proposed.");
        }
        approve("Remove a validator");
    }

    private void approve(String what) {
        try (Desk second = signIn("operator-2")) {
            second.open("proposals").click("approve");
            assertThat(second.open("proposals")
                            .page()
                            .getByTestId("proposal-what")
                            .allInnerTexts())
                    .startsWith(what);
        }
    }

    public void assertProofCounts(String item, int validators) {
        ValidatorProcesses.await(
                "a proof by " + validators,
                () -> ProofPanel.check(browser, item, same -> same)
                        .matches("(?s)ok: .* of " + validators + " validators.*"));
        assertThat(ProofPanel.check(browser, item, text -> text.replace("— v", "— x")))
                .as("a change that the former validators did not sign")
                .startsWith("none: ");
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
