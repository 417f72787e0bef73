package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.ClientAddresses;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.TimeLimit;
import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a brand fears reaches its open overview by itself and names the partner; honest buyers raise nothing and read no warning. */
class TroublesIT {
    private static final int ALERT_MILLIS_MAX = 3_000;
    private static final int ITEMS = 60;
    private static final int RECEIVED = 50;
    private static final int COPIED = 30;
    private static final int REFILLED = 40;
    private static final int CODE = 2;
    private static final int LINK = 3;
    private static final String HAMBURG = "DE-HH";
    private static final String MILAN = "IT-25";
    private static final List<String> REGIONS =
            List.of(HAMBURG, "DE-BE", "DE-BY", "DE-NW", "DE-SN", "DE-HE", "SE-AB", "DK-84");

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static OrganisationClient partner;
    private static List<String[]> codes;
    private static String batch;

    /** The partner has received the first 50 items in Hamburg, and sold the last ten of them. */
    @BeforeAll
    static void trade() {
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"))
                .first(OrganisationClient.Kind.PRODUCT, "/api/v1/products", "id");
        partner = new OrganisationClient(site, site.apiKey("distributor"));
        codes = Makers.released(site, brand, brand.id(OrganisationClient.Kind.PRODUCT), ITEMS);
        batch = brand.first(OrganisationClient.Kind.BATCH, "/api/v1/batches", "ref")
                .id(OrganisationClient.Kind.BATCH);
        String to = ",\"to\":\"" + site.brand().party(site.partner()) + "\"";
        brand.post("/api/v1/shipments", items(0, RECEIVED - 1, to));
        brand.post("/api/v1/shipments", items(RECEIVED, ITEMS - 1, to));
        brand.settle();
        partner.post("/api/v1/receipts", items(0, RECEIVED - 1, ""));
        partner.post("/api/v1/sales", items(REFILLED, RECEIVED - 1, ""));
        partner.settle();
    }

    private static String items(int first, int last, String more) {
        return "{\"batch\":\"%s\",\"first\":%d,\"last\":%d,\"region\":\"%s\"%s}"
                .formatted(batch, first, last, HAMBURG, more);
    }

    @Test
    void fiveTroublesComeToTheOpenOverview() {
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            desk.page().mouse().move(0, 0); // nothing is renewed below the pointer
            honestBuyersReadNoWarning();

            IntStream.range(0, 30).forEach(index -> check(index, MILAN));
            shows(desk, "DIVERSION", "30 items of " + site.partnerName() + " were checked in Lombard");

            IntStream.range(0, 40).forEach(person -> check(COPIED, REGIONS.get(person % REGIONS.size())));
            shows(desk, "COPY", "One unsold item with " + site.partnerName() + " was checked 40 times");

            IntStream.range(0, 25).forEach(person -> check(REFILLED, HAMBURG));
            shows(desk, "CHECKS_AFTER_SALE", "One item sold by " + site.partnerName() + " was checked 25 times since");
            assertThat(check(REFILLED, HAMBURG))
                    .contains("class=\"verdict amber\"", "This code was checked 25 times since its sale.");

            partner.post("/api/v1/receipts", """
                    {"codes":[],"count":true,"missing":["%s %d-%d"],"region":"%s"}""".formatted(batch, RECEIVED, ITEMS - 1, HAMBURG));
            shows(desk, "NOT_ARRIVED", site.partnerName() + " reports 10 items missing");

            new OrganisationClient(site, "")
                    .post("/api/v1/items/00000000000000/" + codes.get(COPIED + 1)[CODE] + "/reports", """
                            {"kind":"UNAUTHORISED_SELLER","shop":"A web shop without an address"}""");
            shows(desk, "CONSUMER_REPORT", "an item that the record has with " + site.partnerName());

            desk.shown("troubles-overview").click("all-alerts").shown("troubles-alerts");
            assertThat(desk.page().getByTestId("alert")).hasCount(5);
            desk.click("to-thresholds")
                    .fill("amberPoints", "20")
                    .click("dry-run")
                    .isRefused("from 50 to 200");
            desk.fill("amberPoints", "50").click("dry-run").shown("troubles-thresholds");
            assertThat(desk.page().getByTestId("would-alerts")).hasText("2");
            assertThat(desk.page().getByTestId("would-lots")).hasText("1");
            theMapShowsTheDiversion(desk);
        }
    }

    private static void theMapShowsTheDiversion(Desk desk) {
        desk.open("flows").shown("troubles-channels");
        assertThat(desk.page().getByTestId("rank")).containsText(site.partnerName());
        assertThat(desk.page().getByTestId("flow").filter(new Locator.FilterOptions().setHasText("Lombardy")))
                .containsText("Items: 30");
        assertThat(desk.click("by-flows").download("export"))
                .contains(HAMBURG + ",\"Lombardy, Italy\"," + MILAN + ",30,0");
    }

    /** A parcel to another town, a present abroad, and a second scan at home. */
    private static void honestBuyersReadNoWarning() {
        Stream.of(check(41, "DE-BY"), check(42, HAMBURG), check(42, "US-NY"), check(43, HAMBURG), check(43, HAMBURG))
                .forEach(page -> assertThat(page).contains("class=\"verdict blue\""));
    }

    private static void shows(Desk desk, String kind, String words) {
        long begun = System.nanoTime();
        Locator alert = desk.page().locator("[data-testid=alert][data-kind=" + kind + "]");
        alert.filter(new Locator.FilterOptions().setHasText(words))
                .waitFor(new Locator.WaitForOptions().setTimeout(60_000));
        TimeLimit.check(
                "troubles: " + kind + " is on the open overview",
                (System.nanoTime() - begun) / 1_000_000,
                ALERT_MILLIS_MAX);
    }

    /** The page that one more person reads. */
    private static String check(int index, String region) {
        try {
            HttpResponse<String> answer =
                    site.send(HttpRequest.newBuilder(URI.create(codes.get(index)[LINK] + "?lang=en&region=" + region))
                            .header("X-Forwarded-For", ClientAddresses.next())
                            .header("User-Agent", "Mozilla/5.0 (Linux; Android 14) Mobile")
                            .header("Accept", "text/html"));
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return answer.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
