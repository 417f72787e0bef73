package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.jitrace.acceptance.browser.DeskSteps.row;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.util.List;

/** A supplier registers shafts by hand and from a workbook, ships all but the last, and gives a notice about that one. */
final class ShaftSupplyWalk {
    static final String NAME = "Shaft 10";
    private static final int SHAFTS = 6;

    /** So far from the gate that an arrival within minutes is implausible. */
    private static final String LISBON = "PT-11";

    private final FreshBrand site;
    private final Desk desk;
    private final OrganisationClient supplier;
    private final String product;
    private final List<String[]> shafts;
    private final String batch;

    ShaftSupplyWalk(FreshBrand site, OrganisationClient maker, Desk desk) {
        this.site = site;
        this.desk = desk;
        supplier = new OrganisationClient(site, site.apiKey("supplier"));
        product = Makers.partNumber(maker, site.gtin(4), NAME);
        String party = site.brand().party(site.partner());
        Makers.authorise(maker, party, product, "[\"commission\",\"ship\"]");
        maker.post("/api/v1/allotments", Makers.allot(party, product, SHAFTS));
        shafts = Makers.drawn(supplier, party, product, SHAFTS);
        batch = shafts.getFirst()[2].substring(0, 5);
    }

    String product() {
        return product;
    }

    List<String> codes() {
        return shafts.stream().map(row -> row[2]).toList();
    }

    void registerAndShip() {
        registerByHand();
        desk.upload("file", Workbook.of("shafts.xlsx", Makers.file(shafts, 1, SHAFTS)))
                .click("records-check")
                .fill("fgoods-region", "FR-ARA")
                .click("import-commit");
        assertThat(desk.page().getByTestId("import-receipt")).isVisible();
        supplier.settle();
        go(desk, "supplies")
                .choose("ship-batch", batch)
                .fill("ship-last", "5")
                .fill("goods-region", LISBON)
                .click("ship")
                .isTold("5 items are recorded as shipped");
        supplier.settle();
    }

    private void registerByHand() {
        byte[] certificate = Uploads.document("Certificate");
        go(desk, "partrecords")
                .chooseLabel("record-offer", NAME + " · " + site.brandName())
                .click("record-choose")
                .fill("record-code", shafts.getFirst()[2])
                .fill("record-serial", "S-0")
                .fill("value-length", "10.2")
                .fill("value-hardness", "60")
                .fill("goods-region", "FR-ARA")
                .click("register")
                .isRefused("out of tolerance: 10.0 -0.05 +0.1 mm")
                .shown("part-record");
        desk.fill("value-length", "10.05")
                .fill("record-pieces", "100")
                .click("register")
                .isRefused("The quantity of a part traced by piece is 1.");
        desk.fill("record-pieces", "1")
                .upload("record-paper", new FilePayload("certificate.pdf", "application/pdf", certificate))
                .click("register")
                .isTold("is being recorded");
        String hash = Makers.records(supplier, batch, 0)
                .get(0)
                .getAsJsonObject()
                .get("certificate")
                .getAsString();
        assertThat(desk.page()
                        .request()
                        .get(site.url() + "/api/v1/partfiles/" + hash)
                        .body())
                .isEqualTo(certificate);
    }

    /** After {@link GatePageWalk}. */
    void readTheGatesAnswers() {
        Page page = desk.follow("not accepted at the gate").page();
        assertThat(row(desk, "held back")).containsText(batch + " no. 4");
        assertThat(page.locator("tr:has-text('Accepted') td.num").allInnerTexts().stream()
                        .mapToInt(Integer::parseInt)
                        .sum())
                .isEqualTo(3);
        assertThat(page.locator("main").innerText()).doesNotContain("fell down", "is already in stock");
    }

    void giveOneNoticeWithADoubleClick() {
        go(desk, "quality")
                .fill("quality-of", "S-5")
                .fill("quality-words", "Cracks")
                .fill("quality-remedy", "Send it back")
                .click("quality-give")
                .isRefused("choose the severity");
        desk.choose("quality-severity", "MINOR")
                .page()
                .getByTestId("quality-give")
                .dblclick();
        desk.isTold("is saved");
        assertThat(supplier.get("/api/v1/quality-notices").getAsJsonArray()).hasSize(1);
    }
}
