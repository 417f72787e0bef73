package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.jitrace.acceptance.browser.DeskSteps.row;
import static com.jitrace.acceptance.browser.DeskSteps.until;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/** A week of a maker of brakes on the console's pages: administrator, new supplier, clerk and auditor. Products and the brakes' codes come by REST. */
final class PartsWeek {
    static final int SEALS = TestSize.of("jitrace.week.seals", 5_000, 60);
    static final String SEAL = "Piston seal";
    private static final String PASSWORD = "seven seals of rubber";
    static final String LOT = "SEAL-LOT-7";
    private static final Pattern LAST_PLACE = Pattern.compile("^DE-BW · ");

    private final FreshBrand site;
    private final Desk admin;
    private final Desk clerk;
    private final OrganisationClient maker;
    private final String supplierName;
    private final String login;
    private final String seal;
    private final String brake;

    PartsWeek(FreshBrand site, Desk admin, Desk clerk) {
        this.site = site;
        supplierName = "Dichtwerk " + site.gtin(0);
        login = "sara@dichtwerk-" + site.gtin(0);
        this.admin = admin;
        this.clerk = clerk;
        maker = new OrganisationClient(site, site.apiKey("brand-admin"));
        maker.post(
                "/api/v1/products",
                "text/csv",
                "gtin,name\n%s,%s\n%s,Disc brake\n".formatted(site.gtin(5), SEAL, site.gtin(6)));
        maker.settle();
        seal = Makers.product(maker, site.gtin(5));
        brake = Makers.product(maker, site.gtin(6));
    }

    void run() {
        specify();
        invite();
        order();
        overdue();
        try (Desk supplier = Desk.signIn(site, login, PASSWORD)) {
            List<String> seals = register(supplier);
            List<String> cases = packAndShip(supplier);
            until(go(admin, "suppliers"), "[data-testid=way]", String.format("%,d", SEALS));
            new GateDay(clerk, seals, cases).run();
            decide(supplier, seals);
            String[] built = build();
            ClaimWalk claim = new ClaimWalk(site, maker, admin, supplierName);
            claim.complain(supplier, built);
            claim.audit(seals, built[2]);
        }
        if (TestSize.isFull()) {
            GateDay.onASlowPhone(clerk);
        }
    }

    private void specify() {
        go(admin, "parts")
                .choose("part-product", seal)
                .fill("part-characteristics", "thickness; 2,50; -0,05; +0,05; mm")
                .click("part-save");
        FilePayload drawing = new FilePayload("seal.pdf", "application/pdf", Uploads.document("Seal, sheet 1"));
        admin.click(row(admin, SEAL).getByTestId("to-drawings"))
                .fill("part-file-title", "Seal drawing")
                .upload("part-file-choose", drawing)
                .click("part-file-add");
        admin.page().navigate(site.url() + "/console/product.xhtml?id=" + seal);
        admin.click("change-product")
                .fill("new-file-title", "Seal drawing")
                .upload("new-file", drawing)
                .click("add-file")
                .isRefused("Everybody could read this file");
        admin.page().navigate(site.url() + "/console/product.xhtml?tab=change&id=" + brake);
        assertThat(admin.page().getByTestId("attribute-wine.alcohol")).isHidden();
        admin.fill("new-file-title", "Manual")
                .upload("new-file", new FilePayload("manual.pdf", "application/pdf", Uploads.document("Manual")))
                .click("add-file")
                .click("save-product")
                .isTold("being recorded");
        admin.page().navigate(site.url() + "/console/bill.xhtml?product=" + brake);
        admin.choose("bill-part", seal)
                .fill("bill-quantity", "2")
                .choose("bill-tracing", "LOT")
                .click("bill-save");
        go(admin, "gates")
                .fill("gate-name", "Ramp")
                .fill("gate-region", "Stuttgart")
                .tick(SEAL)
                .choose("gate-sampling", "EVERY")
                .fill("gate-n", "10")
                .click("open-gate")
                .isRefused("DE-BW · Baden");
        admin.fill("gate-region", "DE-BW").click("open-gate").isTold("is open");
    }

    private void invite() {
        go(admin, "partners")
                .fill("name", supplierName)
                .choose("kind", "SUPPLIER")
                .fill("login", login)
                .fill("places", "*")
                .click("admit");
        try (Desk sara = Desk.stranger(
                site,
                admin.page()
                        .getByTestId("link")
                        .innerText()
                        .substring(site.url().length()))) {
            assertThat(sara.page().getByTestId("invited-by")).containsText(", " + site.brandName());
            sara.fill("password", PASSWORD).click("join");
        }

        maker.settle();
    }

    private void order() {
        go(admin, "parts")
                .chooseLabel("allot-party", supplierName)
                .choose("allot-part", seal)
                .fill("allot-codes", String.valueOf(SEALS))
                .click("allot");
        go(admin, "suppliers")
                .chooseLabel("order-supply", SEAL + " · " + supplierName)
                .fill("order-number", "PO-41")
                .fill("order-pieces", String.valueOf(SEALS))
                .click("order")
                .isRefused("Choose a day");
        admin.fill("order-day", inDays(3)).click("order").isTold("The order is placed");
    }

    /** An order may be due on the day that has ended in UTC, because that is still today further west. It is late at once. */
    private void overdue() {
        // an order for yesterday that arrives after midnight is refused
        DeadlinePoller.await(Duration.ofMinutes(2), () -> !isLastMinuteOfTheDay());
        go(admin, "suppliers")
                .chooseLabel("order-supply", SEAL + " · " + supplierName)
                .fill("order-number", "PO-40")
                .fill("order-pieces", "5")
                .fill("order-day", inDays(-1))
                .click("order")
                .isTold("The order is placed");
        admin.follow("Overdue orders of parts: 1");
        assertThat(row(admin, supplierName)).containsText("5 late");
        assertThat(row(admin, "PO-40")).containsText(supplierName);
        assertThat(row(admin, "PO-40").getByTestId("order-state")).hasText("late");
        admin.click(row(admin, "PO-40").getByTestId("to-cancel"))
                .click("cancel")
                .isTold("is cancelled");
    }

    private List<String> register(Desk supplier) {
        assertThat(supplier.page().locator("main")).containsText("You may draw codes");
        supplier.follow("Orders to deliver")
                .click("to-promise")
                .fill("promise-day", inDays(5))
                .click("promise")
                .isTold("after the due day");
        assertThat(row(go(admin, "suppliers"), "PO-41").getByTestId("after-due"))
                .isVisible();
        assertThat(row(admin, "PO-41")).containsText("confirmed for " + inDays(5));
        supplier.click("to-promise")
                .fill("promise-day", inDays(2))
                .click("promise")
                .isTold("Your customer is notified");
        go(supplier, "supplies")
                .chooseLabel("draw-offer", SEAL + " · " + site.brandName())
                .fill("draw-count", String.valueOf(SEALS))
                .click("draw");
        until(supplier, "[data-testid=draw-state].final", "");
        List<String> seals = supplier.click("to-list")
                .download("fetch")
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1)[2])
                .toList();
        supplier.click("ship").isRefused("no. 1 is not registered");
        String rows = IntStream.range(0, SEALS)
                .mapToObj(i -> "%s,S-%d,%s,\"%s\",18.12.2026\n"
                        .formatted(seals.get(i), i, LOT, GateDay.TOO_THICK.contains(i) ? "2,61" : "2,53"))
                .collect(Collectors.joining());
        go(supplier, "partrecords")
                .upload("file", "seals.csv", "Etikett,serial,lot,Dicke,Datum\n" + rows.replaceFirst("2,53", "25,3"))
                .click("records-check");
        assertThat(supplier.page().getByTestId("column-3").locator("option:checked"))
                .hasText("Not understood: choose");
        supplier.choose("column-3", "thickness [mm]")
                .chooseLabel("column-4", "Not used")
                .click("mend")
                .fill("cell-2-3", "2,53")
                .click("mend");
        assertThat(supplier.page().getByTestId("import-reading"))
                .containsText(String.format("In order: %d. Deviating: 2. With a fault: 0.", SEALS - 2));
        assertThat(supplier.page().getByTestId("bad-row")).hasCount(GateDay.TOO_THICK.size());
        supplier.click("records-anyway").fill("fgoods-region", "DE-BW").click("import-commit");
        until(supplier, "[data-testid=import-receipt]", String.format("Done: %,d records", SEALS));
        return seals;
    }

    /** Returns the numbers that are printed on the cases. */
    private List<String> packAndShip(Desk supplier) {
        assertThat(go(supplier, "partrecords")
                        .chooseLabel("record-offer", SEAL + " · " + site.brandName())
                        .click("record-choose")
                        .page()
                        .getByTestId("goods-region"))
                .hasValue(LAST_PLACE);
        assertThat(supplier.page().getByTestId("drawing")).hasText("Seal drawing");
        assertThat(go(supplier, "supplies").page().getByTestId("pgoods-region")).hasValue(LAST_PLACE);
        supplier.fill("pack-last", "20").fill("pack-each", "10").click("pack").isTold("into 2 cases");
        until(supplier, "[data-testid=case-labels]", "(2)");
        Download labels = supplier.page().waitForDownload(() -> supplier.click("case-labels"));
        supplier.click("ship").isTold("recorded as shipped");
        try (PDDocument pdf = Loader.loadPDF(labels.path().toFile())) {
            return Pattern.compile("\\(00\\)[0-9]{18}")
                    .matcher(new PDFTextStripper().getText(pdf).replaceAll("\\s", ""))
                    .results()
                    .map(MatchResult::group)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void decide(Desk supplier, List<String> seals) {
        go(clerk, "aside").click("open-unit").isTold("came in: 9. Parts that stay at the gate: 1.");
        assertThat(row(clerk, seals.get(GateDay.TOO_THICK.getFirst())).getByTestId("to-letin"))
                .isVisible();
        maker.settle();
        assertThat(go(admin, "incoming").page().locator("main").innerText())
                .doesNotContainPattern(site.brandName() + "\\s*→\\s*" + site.brandName());
        clerk.click(row(clerk, seals.get(GateDay.MISMEASURED)).getByTestId("to-letin"))
                .click("letin")
                .isRefused("Write why");
        clerk.fill("why", "Typing error, it has 2.50")
                .shown("week-let-in")
                .click("letin")
                .isTold("An administrator decides");
        assertThat(admin.open("tasks").page().getByTestId("approval-what")).containsText(SEAL + ", thickness 25.00 mm");
        assertThat(admin.page().getByTestId("approval-what")).containsText("Typing error");
        admin.click("approve").isTold("Approved");
        assertThat(go(clerk, "home").click("news").page().locator("main"))
                .containsText(" no. " + (GateDay.MISMEASURED + 1) + " in although");
        go(clerk, "aside");
        for (int index : GateDay.TOO_THICK) {
            clerk.click(row(clerk, seals.get(index)).getByTestId("to-back"))
                    .fill("why", "Too thick")
                    .click("back")
                    .isTold("sent back: 1");
        }
        maker.settle();
        assertThat(go(supplier, "trace")
                        .fill("trace-of", seals.get(GateDay.TOO_THICK.getLast()))
                        .click("trace-back")
                        .page()
                        .locator("main"))
                .containsText("Gate: put aside, out of tolerance");
        assertThat(supplier.page().locator("main")).containsText(site.brandName());
        assertThat(supplier.page().getByTestId("way-step").last()).containsText("Sent back");
        assertThat(go(admin, "goods").page().locator("main"))
                .containsText(seals.getFirst().substring(0, 5) + " · 1 item");
        supplier.follow("Parts sent back to you: 2").shown("week-deliveries");
        assertThat(supplier.page().locator("main")).containsText("its maker measured 2.61 mm");
        assertThat(supplier.click("to-arrived").page().getByTestId("goods-region"))
                .hasValue(LAST_PLACE);
        supplier.click("arrived").isTold("recorded as received");
    }

    private String[] build() {
        String ref = maker.post("/api/v1/batches", "{\"product\":\"" + brake + "\",\"count\":2}")
                .get("batch")
                .getAsString();
        maker.settle();
        String[] item = Makers.codes(site, maker, ref).getFirst();
        Page bench = go(clerk, "assemble").page();
        assertThat(bench.getByTestId("item")).isFocused();
        bench.keyboard().type(item[2] + "\n");
        assertThat(bench.getByTestId("parts")).isFocused();
        clerk.fill("counted", LOT + " 1").click("assemble").isRefused(SEAL + ": Parts are missing");
        clerk.fill("counted", LOT + " 2").click("assemble").isTold("2 parts");
        maker.settle();
        String sale = "{\"codes\":[\"" + item[2] + "\"],\"region\":\"DE-BW\"}";
        assertThat(maker.call("POST", "/api/v1/sales", "application/json", sale).body())
                .contains("capture.unchecked");
        clerk.fill("check-items", item[2]).click("check").isTold("may leave");
        maker.post("/api/v1/sales", sale);
        maker.settle();
        clerk.click("scrap").isRefused("Write why");
        return item;
    }

    private static boolean isLastMinuteOfTheDay() {
        return LocalTime.now(ZoneOffset.UTC).isAfter(LocalTime.of(23, 59));
    }

    private static String inDays(int days) {
        return LocalDate.now(ZoneOffset.UTC).plusDays(days).toString();
    }
}
