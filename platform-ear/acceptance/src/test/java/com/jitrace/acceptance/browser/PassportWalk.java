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

    /** The brand publishes a draft, and a workshop adds values by file and by form. */
    void writeWithAPartner() {
        try (Desk brand = Desk.signIn(site, "brand-admin");
                Desk partner = Desk.signIn(site, "distributor")) {
            switchBatteries(true);
            DeskSteps.go(brand, "passport?of=" + site.gtin(3));
            assertThat(brand.page().getByTestId("completeness")).containsText("at least");
            brand.choose("field-category", "LMTBattery")
                    .fill("field-mass", "3.1")
                    .fill("field-energy", "500")
                    .click("save-draft")
                    .isRefused("Check the units");
            DeskSteps.go(brand, "passports")
                    .shown("console-passport-drafts")
                    .click("to-draft")
                    .fill("field-energy", "500 Wh")
                    .click("save-passport")
                    .untilFinal("passport-state");
            assertThat(brand.page().getByTestId("to-draft")).hasCount(0);
            brand.click("to-keys")
                    .chooseLabel("permit-partner", site.partnerName())
                    .click("battery-chapter.condition")
                    .tick("Also for whole models and lots")
                    .click("save-permit")
                    .shown("console-passport-permits");

            DeskSteps.go(partner, "service")
                    .click("to-passports")
                    .shown("console-passports-partner")
                    .upload("file", "life.csv", "gtin,life-years\n" + site.gtin(3) + ",8\n")
                    .click("take-file")
                    .click("import-commit");
            new OrganisationClient(site, site.apiKey("distributor")).settle();
            DeskSteps.go(partner, "passport?of=" + site.gtin(3));
            assertThat(partner.page().getByTestId("field-life-years")).hasValue("8");
            assertThat(partner.page().getByTestId("field-mass")).hasCount(0);
            partner.fill("field-cycles-left", "900").click("save-passport").isTold("The version is saved");
            brand.click("end-permit").isTold("is saved");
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
