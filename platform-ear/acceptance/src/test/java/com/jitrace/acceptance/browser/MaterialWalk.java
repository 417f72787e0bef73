package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;

/** Adhesive is booked in, put on a bill, built in and traced. */
record MaterialWalk(FreshBrand site, OrganisationClient brand) {
    void walk() {
        brand.post(
                "/api/v1/products",
                "text/csv",
                "gtin,name\n" + site.gtin(71) + ",Adhesive\n" + site.gtin(72) + ",Bonded frame\n");
        brand.settle();
        String frame = Makers.product(brand, site.gtin(72));
        String batch = brand.post("/api/v1/batches", "{\"product\":\"%s\",\"count\":1}".formatted(frame))
                .get("batch")
                .getAsString();
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            DeskSteps.go(desk, "materials")
                    .chooseLabel("unit-of", "Adhesive")
                    .click("save-unit")
                    .chooseLabel("material", "Adhesive (grams)")
                    .fill("lot", "G-77")
                    .fill("amount", "2,5 kg")
                    .fill("expires", "31.01.2090")
                    .click("book-out")
                    .isRefused("less of this lot")
                    .shown("console-material-booking")
                    .click("book-in")
                    .page()
                    .mouse()
                    .move(0, 0);
            assertThat(desk.page().getByTestId("in-stock")).hasText("2500 g");
            DeskSteps.go(desk.shown("console-materials"), "bill?product=" + frame)
                    .chooseLabel("bill-part", "Adhesive")
                    .fill("bill-quantity", "35")
                    .fill("bill-tolerance", "2")
                    .click("bill-save");
            assertThat(DeskSteps.row(desk, "Adhesive")).containsText("35 g ± 2 g");
            brand.settle();
            DeskSteps.go(desk.shown("console-bill-material"), "assemble")
                    .fill("item", Makers.codes(site, brand, batch).getFirst()[2])
                    .fill("counted", "G-77 37,5 g")
                    .click("compare");
            assertThat(desk.page().getByTestId("fault")).containsText("G-77 This is more than");
            desk.fill("counted", "G-77 36,5 g").click("assemble");
            brand.settle();
            DeskSteps.go(desk, "trace?way=forward&of=G-77").shown("console-trace-material");
            assertThat(desk.download("trace-affected")).contains(batch + "/0", "Bonded frame");
        }
    }
}
