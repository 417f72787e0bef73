package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.DemoSite;
import com.jitrace.acceptance.Running;
import com.jitrace.rules.ReferenceWork;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console's lists for a brand with 1,000,000 items, 5,000 products and 300 partners, whose rows {@code large-brand.sql} writes. */
@Tag("benchmark")
class LargeBrandIT {
    private static final int VISITS = 21;

    private static final double PAGE_TIMES_MAX = 2;
    private static final double EXPORT_MILLIS_MAX = 300_000;
    private static final int EXPORTED_ROWS = 100_000;
    private static final String FORMULA = "=1+1 Wine";

    /** Each page with words that it must show. */
    private static final String PAGES = """
            home.xhtml | Partner
            numbers.xhtml | Hamburg, Germany
            numbers.xhtml?tab=product&page=100 | 4,951–5,000 of
            numbers.xhtml?tab=partner&days=365 | 1–50 of 30
            goods.xhtml | 1–50 of 30,0
            goods.xhtml?page=200 | 9,951–10,000 of 30,0
            goods.xhtml?sort=-items&page=200 | 9,951–10,000 of 30,0
            goods.xhtml?sort=since&state=late&page=40 | On the way, late
            goods.xhtml?q=Wine+49&place=DE | Wine 49
            goods.xhtml?q=wine&page=200 | 9,951–10,000 of 30,0
            goods.xhtml?state=sold&page=200 | 9,951–10,000 of 20,0
            units.xhtml?page=100 | 4,951–5,000 of 5,000
            incoming.xhtml | Nothing is on the way to you
            products.xhtml | 1–50 of 5,00
            products.xhtml?q=wine&page=100 | Wine 4999
            codes.xhtml | 1–50 of 5,00
            codes.xhtml?page=100 | 4,951–5,000 of
            partners.xhtml?page=6 | 251–300 of 30
            recalls.xhtml | in force
            search.xhtml?q=wine+12 | Wine 1200
            pulse | /""";

    /** Further first pages, orders and filters. */
    private static final String ARRANGED = """
            goods.xhtml?sort=-product | Wine 4999
            goods.xhtml?sort=product | Wine 0000
            goods.xhtml?sort=-holder | Partner 298
            products.xhtml?sort=-product | Wine 4999
            products.xhtml?sort=-inMarket | 1–50 of 5,00
            products.xhtml?sort=-checks | 1–50 of 5,00
            codes.xhtml?sort=-product | Wine 4999
            codes.xhtml?q=Wine+49 | 1–50 of 100
            lots.xhtml | 1–50 of 5,00
            lots.xhtml?sort=-unsold | 1–50 of 5,00
            lots.xhtml?q=Wine+49 | 1–50 of 100
            units.xhtml?sort=-state | 1–50 of 5,000
            units.xhtml?q=12345678 | Nothing fits
            partners.xhtml?sort=-partner | Partner 299
            partners.xhtml?q=partner+29 | Partner 299
            numbers.xhtml?tab=product&sort=-name | Wine 4999
            numbers.xhtml?tab=product&q=4999 | Wine 4999
            monthly.xhtml?of=MONTH | 1–50 of
            monthly.xhtml?of=MONTH&products.sort=-name | Wine 49
            monthly.xhtml?of=MONTH&products.q=4999 | Wine 4999""";

    @Test
    void everyListAnswersInTimeAndNoListOfTheInterfaceIsCutInSilence() throws IOException, SQLException {
        try (DemoSite site = DemoSite.open("large", Map.of("JITRACE_JVM_OPTIONS", Running.MEASURED));
                Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright)) {
            OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
            int products = brand.get("/api/v1/products").getAsJsonArray().size();
            int stock = brand.get("/api/v1/stock")
                    .getAsJsonObject()
                    .getAsJsonArray("stock")
                    .size();
            String product = brand.first(OrganisationClient.Kind.PRODUCT, "/api/v1/products", "id")
                    .id(OrganisationClient.Kind.PRODUCT);
            fill(site, product, "/large-brand.sql");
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
            Map<String, Long> medians = measure(site, cookies);
            fill(site, product, "/large-export.sql");
            try (Desk desk = Desk.signIn(site, browser, "brand-admin")) {
                exportGoods(desk);
            }
            Assertions.assertAll(medians.entrySet().stream()
                    .map(page -> () ->
                            ReferenceWork.atMost(page.getKey(), page.getValue().doubleValue(), PAGE_TIMES_MAX)));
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
    private static Map<String, Long> measure(DemoSite site, String cookies) throws IOException {
        // the month with most of the rows, which span the last 29 days
        String month =
                YearMonth.from(LocalDate.now(ZoneOffset.UTC).minusDays(15)).toString();
        Map<String, List<Long>> times = new LinkedHashMap<>();
        for (int visit = 0; visit < VISITS; visit++) {
            for (String line : (PAGES + "\n" + ARRANGED).lines().toList()) {
                String[] page = line.split(" \\| ");
                long begun = System.nanoTime();
                String shown = site.send(HttpRequest.newBuilder(
                                        URI.create(site.url() + "/console/" + page[0].replace("MONTH", month)))
                                .version(HttpClient.Version.HTTP_1_1)
                                .header("Cookie", cookies))
                        .body();
                times.computeIfAbsent(page[0], first -> new ArrayList<>()).add((System.nanoTime() - begun) / 1_000_000);
                assertThat(shown.contains(page[1])).as(line).isTrue();
            }
        }

        Map<String, Long> medians = new LinkedHashMap<>();
        times.forEach((page, millis) -> {
            long median = millis.stream().sorted().toList().get(VISITS / 2);
            System.out.println("large brand: " + page + ": median " + median + " ms, first " + millis.getFirst()
                    + ", slowest after it " + Collections.max(millis.subList(1, VISITS)));
            medians.put(page, median);
        });
        return medians;
    }

    private static void exportGoods(Desk desk) throws IOException {
        List<String> lines = Files.readAllLines(exported(desk, "goods.csv"));
        assertThat(lines).hasSize(EXPORTED_ROWS + 1);
        assertThat(Set.copyOf(lines).size()).as("different lines").isEqualTo(lines.size());
        assertThat(lines.stream().filter(line -> line.startsWith("'" + FORMULA + ",")))
                .hasSize(20);
        try (ZipFile book = new ZipFile(exported(desk, "goods.xlsx").toFile())) {
            String sheet = new String(
                    book.getInputStream(book.getEntry("xl/worksheets/sheet1.xml"))
                            .readAllBytes(),
                    StandardCharsets.UTF_8);
            assertThat(Stream.of("<row ", ">" + FORMULA + "</t>", "<f>")
                            .map(part -> Pattern.compile(part, Pattern.LITERAL)
                                    .matcher(sheet)
                                    .results()
                                    .count()))
                    .containsExactly(EXPORTED_ROWS + 1L, 20L, 0L);
        }
    }

    private static Path exported(Desk desk, String file) {
        Page page = DeskSteps.go(desk, "goods?q=wine").page();
        assertThat(page.getByTestId("page-of").innerText()).isEqualTo("1–50 of 100,000");
        long begun = System.nanoTime();
        desk.click(file).isTold("The export of 100,000 rows has started");
        page.mouse().move(0, 0);
        Locator job = DeskSteps.row(desk, file);
        job.locator("[data-state=done], [data-state=failed]")
                .waitFor(new Locator.WaitForOptions().setTimeout(EXPORT_MILLIS_MAX));
        Locator link = job.getByTestId("job-result");
        assertThat(link.count()).as(job.innerText()).isOne();
        System.out.println("large brand: " + file + " after " + (System.nanoTime() - begun) / 1_000_000 + " ms");
        return page.waitForDownload(link::click).path();
    }

    private static void fill(DemoSite site, String product, String script) throws IOException, SQLException {
        try (Connection connection = site.databaseWithProduct(product);
                Statement statement = connection.createStatement();
                InputStream file = Objects.requireNonNull(LargeBrandIT.class.getResourceAsStream(script))) {
            for (String step : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(";")) {
                statement.execute(step);
            }
        }
    }
}
