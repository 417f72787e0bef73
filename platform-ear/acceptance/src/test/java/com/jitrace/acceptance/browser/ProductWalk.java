package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;

/** A brand describes a product with a picture and files, translates it, and adds its own words. Consumers see each of them. */
final class ProductWalk {
    private static final int NUMBER = 5;
    private static final String NAME = "Helan Hong 2021";

    private final BrandOffice office;
    private final FreshBrand site;

    ProductWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void describeAndPublish() throws IOException {
        office.program.post("/api/v1/packs/wine", "{\"enabled\":true}");
        try {
            office.brandAt("products")
                    .upload(
                            "file",
                            "catalogue.csv",
                            "gtin,name,wine.kind,wine.alcohol,wine.volume\n" + site.gtin(4)
                                    + ",Clos du Vent,red,13.5,750\n")
                    .click("take-file")
                    .click("import-commit")
                    .page()
                    .getByText("1 product is being recorded")
                    .waitFor();
            describe(office.brandAt("product"));
            String item = Makers.released(site, office.program, office.productId(NUMBER), 1)
                    .getFirst()[3];
            readAsConsumer(item);
            translate(item);
        } finally {
            office.program.post("/api/v1/packs/wine", "{\"enabled\":false}");
        }
    }

    private void describe(Desk brand) {
        brand.fill("product-gtin", site.gtin(NUMBER))
                .fill("product-name", NAME)
                .fill("product-sku", "HH-21")
                .choose("attribute-wine.kind", "red")
                .fill("attribute-wine.alcohol", "13.5")
                .fill("attribute-wine.volume", "750")
                .upload("picture-file", new FilePayload("bottle.jpg", "image/jpeg", Uploads.placedPhoto()))
                .click("add-picture");
        assertThat(brand.page().getByTestId("picture")).hasJSProperty("naturalWidth", 800);
        brand.upload("new-file", new FilePayload("serve.pdf", "application/pdf", Uploads.document("Serve")))
                .fill("new-file-title", "How to serve it")
                .click("add-file");
        brand.fill("signs", "A mountain is embossed on the glass\nThe cork carries the year")
                .fill("vendor-name", "Weinhaus an der Alster")
                .fill("vendor-region", "nowhere at all")
                .click("save-product")
                .isRefused("A vendor needs a name and a region");
        assertThat(brand.page().getByTestId("attribute-wine.alcohol")).isVisible();
        brand.fill("vendor-region", "Hamburg")
                .fill("vendor-city", "Hamburg")
                .click("save-product")
                .isTold("the new version is being recorded");
        office.program.settle();
    }

    private void readAsConsumer(String item) throws IOException {
        String film = office.program.file(Uploads.filmed(site.browser()));
        JsonObject product = office.product(NUMBER);
        product.getAsJsonArray("media")
                .add(JsonParser.parseString(
                        "{\"sha256\":\"%s\",\"title\":\"开瓶\",\"language\":\"zh-CN\"}".formatted(film)));
        office.program.post("/api/v1/products", product.toString());
        office.program.settle();
        try (Desk consumer = Desk.stranger(site, URI.create(item).getPath())) {
            Page page = consumer.page();
            assertThat(page.getByTestId("signs")).containsText("A mountain is embossed on the glass");
            assertThat(page.getByTestId("vendors")).containsText("Weinhaus an der Alster · Hamburg, Germany");
            assertThat(page.getByTestId("product-picture")).hasJSProperty("naturalWidth", 640);
            assertThat(page.locator("a[href='" + pictureAddress(item, product) + "']"))
                    .isVisible();
        }
        String document = address(item, firstFile(product) + ".pdf");
        FileWalk files = new FileWalk(site, site.browser(), item);
        files.seesThemWithoutScript(document);
        files.opens(document, film);
        assertThat(files.compares(page -> {}, firstFile(product))).isEqualTo("same");
    }

    private void translate(String item) {
        Desk brand = office.brandAt("products").fill("any-code", "helan ho").click("hit");
        assertThat(brand.page().getByTestId("version").first()).hasText("2");
        assertThat(brand.page().getByTestId("sku")).hasText("HH-21");
        brand.click("change-product")
                .fill("product-sku", "HH-22")
                .click("remove-file")
                .fill("name-zh-CN", "贺兰红")
                .click("keep-draft")
                .isTold("The draft is saved.")
                .click("preview-zh-CN");
        assertThat(brand.page().frameLocator("iframe").locator("body")).containsText("贺兰红", BrandOffice.SOON);
        assertThat(office.check(item + "?lang=zh-CN")).doesNotContain("贺兰红");
        brand.click("save-product").isTold("the new version");
        assertThat(office.product(NUMBER).get("sku").getAsString()).isEqualTo("HH-22");
        assertThat(brand.page().getByTestId("draft")).hasCount(0);
        office.program.settle();
        assertThat(office.check(item + "?lang=zh-CN")).contains("贺兰红");
        assertThat(office.check(item + "?lang=en")).contains(NAME).doesNotContain("贺兰红", "How to serve it");

        brand = office.brandAt("products").fill("any-code", "helan ho").click("hit");
        brand.click(brand.page().getByTestId("version").nth(1));
        assertThat(brand.page().getByTestId("reopened")).containsText("This is version 2.");
        brand.click("save-product").isTold("the new version");
        office.program.settle();
        assertThat(office.check(item + "?lang=zh-CN"))
                .contains("How to serve it")
                .doesNotContain("贺兰红");
    }

    void previewWords() {
        String greeting = "Our cellar is open on <Saturdays>.";
        Desk brand = office.brandAt("brand").fill("greeting-en", greeting).fill("link-en", "http://moulin.example");
        var preview = brand.page().frameLocator("iframe[name=preview]");
        assertThat(preview.getByTestId("brand-words")).containsText(greeting);
        assertThat(preview.getByTestId("voucher-offer")).isVisible();
        assertThat(preview.getByTestId("brand-words")).isInViewport();
        for (String state : List.of("MATCH", "SOLD", "RECALLED", "UNKNOWN", "REPEATED", "UNAVAILABLE")) {
            brand.page().getByTestId("preview-" + state + "-en").click();
            assertThat(preview.getByTestId("verdict")).hasAttribute("data-state", state);
        }
        brand.click("save-words").isRefused("must begin with https://");
        brand.fill("link-en", "https://moulin.example/care").click("save-words").isTold("on the pages now");
        assertThat(office.check(site.item("OPEN") + "?lang=en"))
                .contains("Our cellar is open on &lt;Saturdays&gt;.", "href=\"https://moulin.example/care\"");
        assertThat(office.check(site.item("OPEN") + "?lang=zh-CN"))
                .containsPattern("<(?=[^>]*brand-words)[^>]*lang=\"en\"");
        assertThat(office.check(site.item("UNKNOWN"))).doesNotContain("Our cellar");
    }

    void changeFilesOnTheirWay() {
        String item = site.item("OPEN");
        String hash = firstFile(office.product(1));
        String document = "**" + address(item, hash + ".pdf");
        byte[] other = Uploads.document("How to serve if");
        String otherHash = office.program.file(other);
        FileWalk files = new FileWalk(site, site.browser(), item);
        assertThat(files.compares(page -> page.route(document, route -> FileWalk.replaced(route, other)), hash))
                .isEqualTo("changed");
        // a page that was changed to fit the changed file is found out by the proof
        Consumer<Page> withThePage = page -> {
            page.route(document.replace(hash, otherHash), route -> FileWalk.replaced(route, other));
            page.route(item + "**", route -> FileWalk.rewritten(route, hash, otherHash));
        };
        assertThat(files.compares(withThePage, otherHash)).isEqualTo("changed");
        assertThat(files.compares(page -> page.route(document, Route::abort), hash))
                .isEqualTo("failed");

        String picture = "**" + pictureAddress(item, office.product(1));
        assertThat(files.checks(page -> {})).isEqualTo("ok, pictures ok");
        assertThat(files.checks(page -> page.route(picture, route -> FileWalk.replaced(route, Uploads.placedPhoto()))))
                .isEqualTo("no, pictures no");
    }

    private static String firstFile(JsonObject product) {
        return product.getAsJsonArray("media")
                .get(0)
                .getAsJsonObject()
                .get("sha256")
                .getAsString();
    }

    private static String pictureAddress(String item, JsonObject product) {
        return address(item, product.getAsJsonArray("pictures").get(0).getAsString() + ".jpg");
    }

    private static String address(String item, String file) {
        return "/media/" + item.replaceFirst(".*/", "").substring(0, 5) + "/" + file;
    }
}
