package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Geolocation;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Motors go to a partner, and back to the brand's gate. Phones have imitated positions and clocks. */
record TransportWalk(FreshBrand site, OrganisationClient brand) {
    void walk() {
        String product = Makers.product(brand, site.gtin(2));
        String batch = brand.post("/api/v1/batches", "{\"product\":\"%s\",\"count\":4}".formatted(product))
                .get("batch")
                .getAsString();
        String goods = "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":3,\"region\":\"DE-HH\"";
        String to = Makers.row(brand.get("/api/v1/partners"), "name", site.partnerName())
                .get("party")
                .getAsString();
        brand.settle();
        brand.post("/api/v1/releases", goods + "}");
        brand.post("/api/v1/shipments", goods + ",\"to\":\"" + to + "\"}");
        brand.settle();
        OrganisationClient partner = new OrganisationClient(site, site.apiKey("distributor"));
        try (Desk office = Desk.signIn(site, "brand-admin");
                Desk dealer = Desk.signIn(site, "distributor");
                Phone driver = new Phone(site, site.browser(), "de")) {
            String link = follow(office, "TR-4711")
                    .click("make-link")
                    .shown("console-driver-link")
                    .page()
                    .getByTestId("driver-link")
                    .innerText();
            drive(
                    driver,
                    link,
                    dealer.open("transports").shown("console-transports").click("to-transport"));

            partner.post("/api/v1/receipts", goods + "}");
            assertThat(dealer.page().getByTestId("transport-state")).hasText("Received");
            moveTo(driver.page(), 53.55, 9.99, -1);
            driver.sees("drive.ended");

            String back = brand.get("/api/v1/transports?q=TR-4711")
                    .getAsJsonArray()
                    .get(0)
                    .getAsJsonObject()
                    .get("sender")
                    .getAsString();
            partner.post("/api/v1/shipments", goods + ",\"to\":\"" + back + "\"}");
            partner.settle();
            DeskSteps.go(office, "receive?gate=" + Makers.gate(brand, "Yard", product));
            jumpInTheApp(follow(dealer, "TR-4712"));
            assertThat(office.page().getByTestId("way-warnings"))
                    .containsText(Pattern.compile("TR-4712.*jumped by 61. km"));
            office.shown("console-gate-way-warning");
        }
    }

    private static Desk follow(Desk desk, String number) {
        return DeskSteps.go(desk, "transports")
                .click("new-transport")
                .click("shipment")
                .fill("forwarder-name", "Northern Haulage")
                .fill("tracking-number", number)
                .shown("console-new-transport")
                .click("save-transport")
                .isTold("The transport is saved");
    }

    /** The receiver's page is never loaded again. */
    private static void drive(Phone driver, String link, Desk receiver) {
        Page map = receiver.page();
        map.mouse().move(0, 0);
        moveTo(driver.page(), 51.316, 9.498, 240);
        driver.open(link.substring(link.indexOf("/m/"))).tap("drive.start").sees("drive.sent");
        assertThat(map.getByTestId("last-position")).containsText("Kassel");

        driver.tap("drive.stop");
        moveTo(driver.page(), 51.316, 9.498, 230);
        driver.sees("drive.stopped");

        driver.page().context().setOffline(true);
        moveTo(driver.page(), 52.371, 9.733, 120);
        driver.tap("drive.start");
        driver.sees("drive.waiting").sees("drive.gap");
        assertThat(map.getByTestId("waypoint")).hasCount(1);
        moveTo(driver.page(), 53.551, 9.993, 2);
        driver.page().context().setOffline(false);

        assertThat(map.getByTestId("last-position")).containsText("Hamburg");
        assertThat(map.getByTestId("way-line")).hasAttribute("d", Pattern.compile("^M[0-9 ]+(L[0-9 ]+){2}$"));
        assertThat(map.getByTestId("way-warning")).hasCount(0);
        receiver.shown("console-transport");
        map.setViewportSize(390, 800);
        receiver.shown("console-transport-narrow");
    }

    private void jumpInTheApp(Desk desk) {
        Page app = desk.page();
        moveTo(app, 53.551, 9.993, 10);
        app.navigate(site.url() + "/m/#drive");
        desk.click("work.add").click("drive.start");
        assertThat(app.locator("main")).containsText("Last position sent");
        moveTo(app, 48.137, 11.575, 1);
    }

    private static void moveTo(Page page, double latitude, double longitude, int minutesAgo) {
        page.context().grantPermissions(List.of("geolocation"));
        page.context().setGeolocation(new Geolocation(latitude, longitude).setAccuracy(15));
        page.clock()
                .setFixedTime(System.currentTimeMillis()
                        - Duration.ofMinutes(minutesAgo).toMillis());
    }
}
