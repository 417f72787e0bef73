package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A brand writes a battery's passport and gives out a key; a visitor reads it without the key and with it. Its public fields are also on the exported site. */
record PassportWalk(FreshBrand site) {

    void leaveWithTheBrand(Path folder) throws IOException {
        try (Desk brand = Desk.signIn(site, "brand-admin")) {
            switchBatteries(true);
            client().post("/api/v1/passports", """
{"subject":"%s","values":{"category":"LMTBattery","mass":"3.9","cathode":"LiFePO4"}}""".formatted(site.item("OPEN")));
            new ExportedSiteWalk(site, folder).walk(brand);
        } finally {
            switchBatteries(false);
        }
    }

    private OrganisationClient client() {
        return new OrganisationClient(site, site.apiKey("brand-admin"));
    }

    private void switchBatteries(boolean on) {
        client().post("/api/v1/packs/battery", "{\"enabled\":" + on + "}");
    }

    void readWithAndWithoutKey() {
        String item = site.item("SOLD");
        try (Desk brand = Desk.signIn(site, "brand-admin")) {
            switchBatteries(true);
            brand.page().reload();
            brand.open("passports")
                    .click("add")
                    .fill("code", item)
                    .click("open-passport")
                    .choose("field-category", "LMTBattery")
                    .fill("field-mass", "heavy")
                    .fill("field-cathode", "LiFePO4")
                    .click("save-passport")
                    .isRefused("Weight")
                    .shown("console-passport")
                    .fill("field-mass", "3,9")
                    .click("save-passport")
                    .isTold("The version is saved")
                    .untilFinal("passport-state");
            brand.click("to-keys").fill("holder", "Harbour workshop").click("make-key");
            String key = brand.page().getByTestId("secret").innerText();
            site.awaitProjected();
            reads(item, key);
            brand.click("revoke").isTold("The key is revoked");
        } finally {
            switchBatteries(false);
        }
    }

    private void reads(String item, String key) {
        try (Desk visitor = Desk.stranger(site, "/passport" + URI.create(item).getPath())) {
            assertThat(visitor.page().getByTestId("field-mass")).containsText("3.9");
            assertThat(visitor.page().getByTestId("field-cathode")).hasCount(0);
            visitor.fill("key", key).click("use-key");
            assertThat(visitor.page().getByTestId("field-cathode")).containsText("LiFePO4");
            visitor.shown("passport");
            // EN 18222 puts a whole link into one segment, which only the real server can show to work
            assertThat(visitor.page()
                            .request()
                            .get(site.url() + "/api/v1/dppsByProductId/"
                                    + URLEncoder.encode(item, StandardCharsets.UTF_8)))
                    .isOK();
            assertThat(visitor.page()
                            .request()
                            .get(site.url() + "/api/v1/dpps/" + URLEncoder.encode(item, StandardCharsets.UTF_8)
                                    + "?representation=batterypass-1.3"))
                    .isOK();
        }
    }
}
