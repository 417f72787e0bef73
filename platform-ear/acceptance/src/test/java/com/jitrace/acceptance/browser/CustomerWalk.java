package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.FilePayload;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import javax.imageio.ImageIO;

/** A brand as a customer: it asks for a licence, lets the operators look, is suspended, and has its codes answered under its own name. */
record CustomerWalk(FreshBrand site, Desk brand, Desk operator) {

    private Desk atCustomer() {
        return operator.open("customers")
                .click(operator.page()
                        .getByTestId("to-customer")
                        .filter(new Locator.FilterOptions().setHasText(site.brandName())));
    }

    void aRequestReachesTheOperatorsFirstPageAndTheGrantComesBack() {
        operator.open("customers")
                .fill("plan-name", "Cellar")
                .fill("plan-codes", "500")
                .click("save-plan")
                .isTold("The plan is saved");
        brand.open("licence")
                .chooseLabel("plan", "Cellar · 500 codes for 365 days")
                .click("ask-for-more")
                .isTold("The operators have your request");
        operator.follow(site.brandName() + " asks for a further licence")
                .shown("console-customer")
                .click("propose-licence")
                .isTold("It is proposed");
        try (Desk second = Desk.signIn(site, "operator-2")) {
            second.open("proposals").click("approve");
        }
        OrganisationClient program = new OrganisationClient(site, site.apiKey("brand-admin"));
        assertThat(DeadlinePoller.await(
                        Duration.ofSeconds(60),
                        () -> program.get("/api/v1/notices").toString().contains("licence.granted")))
                .isTrue();
        assertThat(brand.click("show-usage").page().getByTestId("licence-plan")).hasText("Cellar");
        operator.open("customers").click("order-usage").isTold("The file is being made");
        List.of("licence", "licence/usage/2026-12", "plans", "support-access", "domains", "logo")
                .forEach(path -> program.get("/api/v1/" + path));
        OrganisationClient operators = new OrganisationClient(site, site.apiKey("operator"));
        List.of("customers", "legal-pages").forEach(path -> operators.get("/api/v1/" + path));
        operators.settle();
    }

    void anOperatorLooksWhileTheBrandAllowsItAndSuspendsIt() {
        brand.open("licence").click("grant-support").isTold("Support access is granted");
        atCustomer().click("enter-support").open("alerts").shown("console-support");
        assertThat(operator.page().getByTestId("tenant")).hasText(site.brandName());
        assertThat(operator.page()
                        .request()
                        .get(site.url() + "/api/v1/products")
                        .text())
                .contains(site.gtin(1));
        operator.click("leave-support");
        atCustomer().click("enter-support");
        brand.click("end-support").isTold("Support access has ended");
        assertThat(operator.page()
                        .request()
                        .get(site.url() + "/console/alerts.xhtml")
                        .status())
                .isEqualTo(403);
        assertThat(brand.open("security").page().locator("main")).containsText("/console/alerts.xhtml");

        operator.click("leave-support");
        atCustomer().fill("suspend-reason", "Invoice 17").click("suspend").isTold("suspended");
        assertThat(brand.open("codes").page().getByTestId("licence-warning").first())
                .containsText("Invoice 17");
        operator.click("resume").isTold("The suspension has ended");
    }

    void theStartPageLinksToThePrivacyNotice() {
        operator.open("legal")
                .click("edit-privacy-en")
                .fill("content", "# Checks\nWe set no cookie.")
                .click("publish")
                .isTold("published");
        try (Desk visitor = Desk.stranger(site, "/")) {
            assertThat(visitor.click("legal-privacy").shown("legal").page().getByTestId("legal-text"))
                    .containsText("We set no cookie.");
        } finally {
            operator.fill("content", "").click("publish").isTold("published");
        }
    }

    /** Chromium resolves names below "localhost" to this machine. */
    void anItemIsShownWithTheLogoUnderTheBrandsNameAndTheAppStaysAtThePlatform() throws IOException {
        String name = "own-name.localhost";
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(120, 60, BufferedImage.TYPE_INT_RGB), "png", png);
        brand.open("domain")
                .upload("logo-file", new FilePayload("logo.png", "image/png", png.toByteArray()))
                .click("save-logo")
                .isTold("The logo is saved");
        brand.fill("domain-name", name)
                .click("add-domain")
                .isTold("The domain is added")
                .shown("console-domain");
        Files.writeString(
                site.home().resolve("domain-proofs.csv"),
                name + "," + brand.page().getByTestId("token").innerText() + "\n");
        brand.click("validate-domain").click("test-domain").click("choose-domain");
        assertThat(brand.page().getByTestId("on-labels")).containsText(name);

        URI item = URI.create(site.item("OPEN"));
        brand.page().navigate("http://" + name + ":" + item.getPort() + item.getPath());
        assertThat(brand.page().getByTestId("logo")).hasJSProperty("naturalWidth", 120);
        brand.shown("own-domain").click("check-open");
        assertThat(brand.page().getByTestId("check-proved")).isVisible();
        assertThat(brand.click("another").page().getByTestId("console")).hasCount(0);
        assertThat(brand.click("app").page().url()).startsWith(site.url() + "/m/");
    }
}
