package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.FilePayload;

/** The forms of a brand and its distributor refuse wrong input and say what to do. The rules behind them are tested in the process. */
final class FormRefusalsWalk {

    private final BrandOffice office;
    private final FreshBrand site;

    FormRefusalsWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void walk() {
        describeProducts();
        addFiles();
        orderCodes();
        BrandOffice.Goods goods = office.heldBy(site.partner(), 2);
        releaseAndShip(goods.batch());
        sell(goods);
        office.brandAt("recalls")
                .choose("recall-batch", goods.batch())
                .click("simulate")
                .fill("reason", "The cork may leak")
                .fill("remedy", "Bring it back")
                .fill("confirmation", "WRONG")
                .click("recall")
                .isRefused("Type " + goods.batch() + " to confirm.");
        office.brandAt("partners").click("authorise").isRefused("Choose a partner");
        office.brandAt("partners")
                .fill("name", "Southwest")
                .fill("login", "southwest@" + site.gtin(1) + ".example")
                .fill("places", "Sichuan, Qqqland")
                .click("admit")
                .isRefused("“Qqqland” names no place");
        office.brandAt("thresholds").fill("amberPoints", "20").click("dry-run").isRefused("from 50 to 200");
    }

    private void describeProducts() {
        Desk brand = office.brandAt("products")
                .upload("file", "bad.csv", "gtin,name\n9506000134384,Clos du Vent\n123,Brut\n")
                .click("take-file");
        assertThat(brand.page().getByTestId("import-summary")).containsText("Faults: 2.");
        office.brandAt("product")
                .fill("product-gtin", "06929876500015")
                .fill("product-name", "Of another brand")
                .click("save-product")
                .isRefused("06929876500015")
                .shown("console-product-refused")
                .fill("product-gtin", office.site.gtin(1))
                .click("save-product")
                .isRefused("This GTIN belongs to");
    }

    private void addFiles() {
        Desk brand = office.brandAt("product?tab=change&id=" + office.productId(1));
        FilePayload halfAFilm = new FilePayload("film.mp4", "video/mp4", Uploads.half(Uploads.movie(300_000)));
        brand.upload("picture-file", new FilePayload("photo.jpg", "image/jpeg", Uploads.html()))
                .click("add-picture")
                .isRefused("This is not a JPEG, PNG or WebP picture");
        int files = brand.page().getByTestId("file-title").count();
        brand.upload("new-file", new FilePayload("care.pdf", "application/pdf", Uploads.document("Care")))
                .click("add-file")
                .isRefused("Give each file a title");
        assertThat(brand.page().getByTestId("file-title")).hasCount(files + 1);
        brand.upload("new-file", halfAFilm)
                .fill("new-file-title", "A film")
                .click("add-file")
                .isRefused("This file is cut off: upload it again.");
        assertThat(brand.page().getByTestId("new-file-title")).hasValue("A film");
        Locator status = brand.page().locator("[id$=new-file_status]");
        status.evaluate("line => { line.dataset.bytesMax = 100; }");
        brand.upload("new-file", halfAFilm);
        assertThat(status).containsText("This file is larger than 50 MB.");
    }

    private void orderCodes() {
        Desk brand = office.brandAt("codes?open=order");
        Locator quota = brand.page().getByTestId("quota-left");
        int left = Integer.parseInt(quota.innerText().replaceAll("\\D", ""));
        brand.choose("product", office.productId(1))
                .fill("count", String.valueOf(left + 1))
                .click("order")
                .isRefused("Codes left in your licence: %,d. Order fewer".formatted(left));
        brand.fill("count", "10").click("order").isTold("10 codes of batch");
        assertThat(quota).hasText("Codes left in your licence: %,d.".formatted(left - 10));
    }

    private void releaseAndShip(String batch) {
        Desk brand = office.brandAt("goods").fill("city", "");
        brand.fillGoods("ZZZZZ", 1, 2, "CN-NX").click("release").isRefused("ZZZZZ");
        brand.fillGoods(batch, 1, 2, "nowhere at all")
                .click("release")
                .isRefused("We found no place called “nowhere at all”.");
        brand.fillGoods(batch, 1, 2, "Limburg").click("release").isRefused("BE-VLI");
        brand.fillGoods(batch, 1, 2, "CN-NX").click("release").isRefused("are released already");
        brand.choose("to", "").click("ship").isRefused("Choose whom you ship to.");
    }

    private void sell(BrandOffice.Goods goods) {
        Desk shop = office.partnerAt("goods").fill("codes", goods.code(0)).fill("city", "");
        shop.fill("goods-region", "FR-ARA").click("sell").isRefused("Your authorisation does not cover this region.");
        shop.fill("goods-region", "").click("sell").isRefused("Choose the region of the sale.");
        shop.fill("city", "Hamburg").click("sell").isRefused("is not one known place");
        shop.fill("goods-region", "Hamburg, Germany").click("sell").isTold("1 item is recorded as sold");
        shop.fill("codes", goods.code(0))
                .fill("goods-region", "DE-HH")
                .click("sell")
                .isRefused("no. 1 was sold already.");
    }
}
