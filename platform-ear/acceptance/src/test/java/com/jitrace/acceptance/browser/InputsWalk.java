package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.app.testing.ScannedForms;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.options.FilePayload;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;

/** Scans and files as people bring them to the pages. It uses up the first seven items, which must be released. */
record InputsWalk(FreshBrand site, OrganisationClient brand, Desk desk, List<String[]> codes) {
    private static final String JSON = "application/json";

    /** The script gets all forms. The pages get some, because they share the reader of ScannedLabelTextTest. */
    void eachFormNamesTheSameItem() throws IOException {
        String code = codes.getFirst()[2];
        String gtin = codes.getFirst()[1];
        for (String form : ScannedForms.everyNth(TestSize.of("inputs.everyNthForm", 1, 10), code, gtin)) {
            String query = URLEncoder.encode(form, StandardCharsets.UTF_8);
            HttpResponse<String> start =
                    site.send(HttpRequest.newBuilder(URI.create(site.url() + "/verify?code=" + query)));
            // a link of another host gets a warning, which leads to the record
            assertThat(start.headers()
                            .firstValue("Location")
                            .orElseGet(() -> start.body()
                                    .replaceFirst("(?s).*href=\"([^\"?]*)[^\"]*\" data-testid=\"to-record\".*", "$1")))
                    .as("page " + form)
                    .endsWithIgnoringCase("/" + code);
            assertThat(desk.page()
                            .request()
                            .get(site.url() + "/console/search.xhtml?q=" + query)
                            .url())
                    .as("search " + form)
                    .contains("item.xhtml", code);
        }
        for (String form : ScannedForms.of(code, gtin)) {
            assertThat(desk.page()
                            .evaluate(
                                    "seen => import('/static/label-text.js').then(reader => reader.codeIn(seen))",
                                    form))
                    .as("script " + form)
                    .isEqualTo(code);
        }
    }

    void aScannerWithAnotherKeyboardIsNamed() {
        String gate = Makers.gate(brand, "Dock", Makers.product(brand, site.gtin(1)));
        String swapped = codes.stream()
                .map(row -> row[2])
                .filter(code -> code.matches(".{5}[^YZ]*Y[^YZ]*"))
                .map(code -> code.replace('Y', '#').replace('Z', 'Y').replace('#', 'Z'))
                .filter(code -> new OrganisationClient(site, "")
                        .call("GET", "/c/" + code + "?format=json", JSON, "")
                        .body()
                        .contains("MISTYPED"))
                .findFirst()
                .orElseThrow();
        for (String page : List.of("/verify?code=", "/console/trace.xhtml?way=back&of=")) {
            desk.page().navigate(site.url() + page + swapped);
            assertThat(desk.page().locator("main").innerText()).contains("scanner and keyboard");
        }
        desk.page().navigate(site.url() + "/console/receive.xhtml?gate=" + gate);
        GateDesk.connected(desk.page());
        desk.page().keyboard().type(swapped + "\n");
        GateDesk.answered(desk.page(), "REJECT", "scanner and keyboard");
    }

    void aGermanExportIsShownAsItWasReadInThePersonsZone() {
        String day = LocalDate.now(ZoneOffset.UTC).minusDays(1).format(DateTimeFormatter.ofPattern("dd.MM.uuuu"));
        String file =
                "Verkäufe\n\nCode;Bundesland;Ort;Datum;Preis\n%s;Hessen;Gießen;%3$s 10:00;9,90\n%s;Limburg;;%3$s;9,90\nSumme;;;;19,80\n"
                        .formatted(codes.get(1)[2], codes.get(2)[2], day);
        assertThat(go(desk, "goods")
                        .click("to-import")
                        .page()
                        .getByTestId("import-zone")
                        .inputValue())
                .isNotEmpty();
        desk.fill("import-zone", "Europe/Berlin")
                .upload(
                        "file",
                        new FilePayload("sales.csv", "text/csv", file.getBytes(Charset.forName("windows-1252"))))
                .click("import-check");
        assertThat(desk.page().getByTestId("import-reading").innerText())
                .contains("not used: Preis", "Europe/Berlin", "Row 6 is a total");
        assertThat(desk.page().getByTestId("import-changes").innerText()).contains("Gießen, Hesse");
        assertThat(desk.page().getByTestId("bad-row").innerText()).isEqualTo("5");
        desk.page().locator("[name^=cell-5-]").fill("Bayern");
        desk.click("mend").click("import-commit");
        assertThat(desk.page().getByTestId("import-receipt").innerText()).contains("2 items");
    }

    void aCatalogueIsMatchedAndCorrectedOnThePageByItsOwnerAlone(Desk other) {
        go(desk, "products")
                .upload(
                        "file",
                        "list.csv",
                        "Preisliste\nEAN;Wein;Beschreibung\n" + mistyped(site.gtin(5)) + ";Spätlese;intern\n")
                .click("take-file");
        other.page().navigate(desk.page().url());
        assertThat(other.page().getByTestId("import-summary").innerText()).contains("no such import");
        desk.choose("column-1", "name").click("mend");

        desk.fill("cell-3-0", site.gtin(5))
                .click("mend")
                .chooseLabel("column-2", "Not used")
                .click("import-commit")
                .click("import-commit");
        assertThat(desk.page().getByTestId("import-receipt").innerText()).contains("1 product is being recorded");
        assertThat(Makers.row(brand.get("/api/v1/products"), "name", "Spätlese").toString())
                .contains(site.gtin(5))
                .doesNotContain("intern");
    }

    void theTemplatesAreServed() throws IOException {
        for (String name : List.of("movements-en", "lots-zh", "catalogue-en")) {
            assertThat(site.send(HttpRequest.newBuilder(URI.create(site.url() + "/static/templates/" + name + ".csv")))
                            .statusCode())
                    .as(name)
                    .isEqualTo(200);
        }
    }

    /** With another check digit. */
    private static String mistyped(String gtin) {
        return gtin.substring(0, 12) + (gtin.endsWith("0") ? "1" : "0");
    }

    void aPhotoWithTooManyBytesIsDrawnSmallerInTheBrowser() throws IOException {
        BufferedImage noise = new BufferedImage(2_400, 1_800, BufferedImage.TYPE_INT_RGB);
        noise.setRGB(0, 0, 2_400, 1_800, new Random(25).ints(2_400L * 1_800).toArray(), 0, 2_400);
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(noise, "png", png);
        assertThat(png.size()).isGreaterThan(12_000_000);
        try (Desk reader =
                Desk.stranger(site, "/report/01/" + codes.get(5)[1] + "/21/" + codes.get(5)[2] + "?kind=DIFFERS")) {
            reader.page()
                    .getByTestId("photo1")
                    .setInputFiles(new FilePayload("seal.png", "image/png", png.toByteArray()));
            reader.page().locator("form[method=post] button").first().click();
            reader.page().getByTestId("step-3").waitFor();
        }
    }

    void theJourneyOfAUnitHasItsPlaces() {
        String sscc = "106141411234567897";
        brand.post(
                "/api/v1/packings",
                "{\"codes\":[\"" + codes.get(6)[2] + "\"],\"sscc\":\"" + sscc + "\",\"region\":\"DE-HE\"}");
        brand.settle();
        desk.page().navigate(site.url() + "/console/item.xhtml?code=" + sscc);
        assertThat(desk.page().locator("ol.way").innerText()).contains("Hesse");
    }
}
