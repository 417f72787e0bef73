package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.DemoSite;
import com.jitrace.rules.ReferenceWork;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console's lists for a brand with 1,000,000 items, 5,000 products and 300 partners, whose rows {@code large-brand.sql} writes. */
@Tag("benchmark")
class LargeBrandIT {
    private static final int VISITS = 21;

    private static final double LIST_TIMES_MAX = 2;
    private static final double OVERVIEW_TIMES_MAX = 4.5;

    /** Each page with words that it must show. */
    private static final String PAGES = """
            home.xhtml | Partner
            numbers.xhtml | Hamburg, Germany
            numbers.xhtml?tab=product&page=100 | 4,951–5,000 of
            numbers.xhtml?tab=partner&days=365 | 1–50 of 30
            goods.xhtml | 1–50 of more than 10,000
            goods.xhtml?page=200 | 9,951–10,000 of more than
            goods.xhtml?sort=most&page=200 | 9,951–10,000 of more than
            goods.xhtml?sort=oldest&state=late&page=40 | On the way, late
            goods.xhtml?q=Wine+49&place=DE | Wine 49
            goods.xhtml?q=wine&page=200 | 9,951–10,000 of more than
            goods.xhtml?state=sold&page=200 | 9,951–10,000 of more than
            units.xhtml?page=100 | 4,951–5,000 of 5,000
            incoming.xhtml | Nothing is on the way to you
            products.xhtml | 1–50 of 5,00
            products.xhtml?q=wine&page=100 | Wine 4999
            codes.xhtml | 1–50 of 5,00
            codes.xhtml?page=100 | 4,951–5,000 of
            partners.xhtml?page=6 | Partner 298
            recalls.xhtml | in force
            search.xhtml?q=wine+12 | Wine 1200
            pulse | /""";

    @Test
    void everyListAnswersInTimeAndNoListOfTheInterfaceIsCutInSilence() throws IOException, SQLException {
        try (DemoSite site = DemoSite.open("large", Map.of("JITRACE_JVM_OPTIONS", ""));
                Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright)) {
            OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
            int products = brand.get("/api/v1/products").getAsJsonArray().size();
            int stock = brand.get("/api/v1/stock")
                    .getAsJsonObject()
                    .getAsJsonArray("stock")
                    .size();
            fill(
                    site,
                    brand.first(OrganisationClient.Kind.PRODUCT, "/api/v1/products", "id")
                            .id(OrganisationClient.Kind.PRODUCT));
            String cookies;
            try (Desk desk = Desk.signIn(site, browser, "brand-admin")) {
                desk.shown("large-overview")
                        .open("codes")
                        .click("opens-order")
                        .chooseLabel("product", "Wine 4999 · 00000000004999");
                cookies = desk.cookies();
            }
            assertThat(rows(brand, "/api/v1/products", JsonElement::getAsJsonArray))
                    .isEqualTo(products + 5_000);
            assertThat(rows(
                            brand,
                            "/api/v1/stock?offset=4000",
                            lists -> lists.getAsJsonObject().getAsJsonArray("stock")))
                    .isEqualTo(stock + 1_000);
            measure(site, cookies);
        }
    }

    private static int rows(OrganisationClient brand, String path, Function<JsonElement, JsonArray> list) {
        HttpResponse<String> answer = brand.call("GET", path, "application/json", "");
        return list.apply(JsonParser.parseString(answer.body())).size()
                + answer.headers()
                        .firstValue("Link")
                        .map(next -> rows(brand, next.substring(1, next.indexOf('>')), list))
                        .orElse(0);
    }

    /** The pages take turns, so that the warming of the server and the noise of the machine meet them alike. */
    private static void measure(DemoSite site, String cookies) throws IOException {
        Map<String, List<Long>> times = new LinkedHashMap<>();
        for (int visit = 0; visit < VISITS; visit++) {
            for (String line : PAGES.lines().toList()) {
                String[] page = line.split(" \\| ");
                long begun = System.nanoTime();
                String shown = site.send(HttpRequest.newBuilder(URI.create(site.url() + "/console/" + page[0]))
                                .version(HttpClient.Version.HTTP_1_1)
                                .header("Cookie", cookies))
                        .body();
                times.computeIfAbsent(page[0], first -> new ArrayList<>()).add((System.nanoTime() - begun) / 1_000_000);
                assertThat(shown.contains(page[1])).as(line).isTrue();
            }
        }

        times.forEach((page, millis) -> {
            long median = millis.stream().sorted().toList().get(VISITS / 2);
            System.out.println(
                    "large brand: " + page + ": median " + median + " ms, slowest " + Collections.max(millis));
            ReferenceWork.atMost(
                    page, (double) median, page.matches("(home|numbers).*") ? OVERVIEW_TIMES_MAX : LIST_TIMES_MAX);
        });
    }

    private static void fill(DemoSite site, String product) throws IOException, SQLException {
        try (Connection connection = site.databaseWithProduct(product);
                Statement statement = connection.createStatement();
                InputStream file = Objects.requireNonNull(LargeBrandIT.class.getResourceAsStream("/large-brand.sql"))) {
            for (String step : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(";")) {
                statement.execute(step);
            }
        }
    }
}
