package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;

/**
 * Items of a fresh brand in each state. Of 1,000 items of its first product, 0 to 899 are released, 0 to 199 are at the partner in Hamburg, 0 to 9 are
 * sold, and the last ten are cancelled. The 100 items of the second product are recalled.
 */
final class SampleItems {
    private static final String REIMS = ",\"region\":\"FR-GES\",\"city\":\"Reims\"}";
    private static final String HAMBURG = ",\"region\":\"DE-HH\",\"city\":\"Hamburg\"}";
    private static final int OFTEN_CHECKED = 160;
    private static final int LINK = 3;
    private static final Duration COUNTED_WITHIN = Duration.ofSeconds(60);

    private final FreshBrand site;
    private final Client brand;
    private final List<String[]> codes;
    private final List<String[]> recalled;

    SampleItems(FreshBrand site) throws IOException {
        this.site = site;
        brand = Client.of(site, "brand-admin");
        String traded = order(1, 1_000);
        String faulty = order(2, 100);
        trade(traded);
        recall(faulty);
        codes = brand.codes(traded);
        recalled = brand.codes(faulty);
        EarlierChecks.sixYesterday(site, traded, OFTEN_CHECKED);
        checkLikeACopy(codes.get(OFTEN_CHECKED)[LINK]);
    }

    private String order(int number, int count) {
        String product = Client.row(brand.get("/api/v1/products"), "gtin", "0" + site.gtin(number))
                .getString("id");
        return brand.postFinalOrder(product, count).getString("batch");
    }

    private void trade(String batch) {
        brand.post("/api/v1/batches/" + batch + "/cancellations", "{\"first\":990,\"last\":999}");
        brand.postFinal("/api/v1/releases", upTo(batch, 899) + REIMS);
        brand.postFinal(
                "/api/v1/shipments",
                upTo(batch, 199) + ",\"to\":\"" + site.brand().party(site.partner()) + "\"" + REIMS);
        Client distributor = Client.of(site, "distributor");
        distributor.postFinal("/api/v1/receipts", upTo(batch, 199) + HAMBURG);
        distributor.postFinal("/api/v1/sales", upTo(batch, 9) + HAMBURG);
    }

    private void recall(String batch) {
        brand.postFinal("/api/v1/releases", upTo(batch, 99) + REIMS);
        brand.postApproved("/api/v1/recalls", """
                {"batch":"%s","reason":"glass splinters were found in two bottles",
                 "remedy":"Do not drink it. Bring it back to the shop; you get your money back"}""".formatted(batch));
    }

    private static String upTo(String batch, int last) {
        return "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":" + last;
    }

    /** Six consumers in three regions. */
    private void checkLikeACopy(String link) throws IOException {
        for (String region : List.of("DE-HH", "DE-HH", "SE-AB", "SE-AB", "FR-IDF", "FR-IDF")) {
            assertThat(site.send(HttpRequest.newBuilder(URI.create(link + "?region=" + region))
                                    .header("X-Forwarded-For", ClientAddresses.next())
                                    .header("User-Agent", "Mozilla/5.0 (Linux; Android 14) Mobile")
                                    .header("Accept", "text/html"))
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    String link(String state) {
        return switch (state) {
            case "NOT_RELEASED" -> codes.get(950)[LINK];
            case "OPEN" -> codes.get(150)[LINK];
            case "MATCH" -> codes.get(151)[LINK] + "?region=DE-HH";
            case "MISMATCH" -> codes.get(152)[LINK] + "?region=US-NY";
            case "SOLD" -> codes.get(3)[LINK];
            case "RECALLED" -> recalled.get(7)[LINK];
            case "CANCELLED" -> codes.get(995)[LINK];
            case "REPEATED" -> counted(codes.get(OFTEN_CHECKED));
            default -> throw new IllegalArgumentException("no sample item is " + state);
        };
    }

    /** The product writes checks down a moment after they were made. */
    private String counted(String[] item) {
        String verdict = "/api/v1/items/" + item[1] + "/" + item[2];
        assertThat(DeadlinePoller.await(
                        COUNTED_WITHIN,
                        () -> brand.get(verdict)
                                .asJsonObject()
                                .getString("state")
                                .equals("REPEATED")))
                .as("the checks are counted")
                .isTrue();
        return item[LINK];
    }
}
