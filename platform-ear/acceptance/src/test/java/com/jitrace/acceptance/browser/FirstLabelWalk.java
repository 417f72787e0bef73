package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.tabTo;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.Result;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.multi.qrcode.QRCodeMultiReader;
import com.google.zxing.qrcode.QRCodeReader;
import com.jitrace.launcher.cli.FirstBrandCommand;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;

/** One person goes from an empty installation to a scanned label in seven steps, by keyboard. */
record FirstLabelWalk(PublicSite site, Browser browser) {
    private static final String ADMIN = "lea@alpine.example";

    void walk() throws IOException {
        assertThatThrownBy(() -> command("12")).hasMessageContaining("--prefix needs");
        // a repeated command replaces a lost link
        command("7612345");
        new FirstDayWalk(site, browser).join(command("7612345"), ADMIN);
        try (Desk lea = Desk.signIn(site, browser, ADMIN, FirstDayWalk.PASSWORD)) {
            assertThat(lea.page()
                            .locator("#rail [data-pages]")
                            .evaluateAll("all => all.flatMap(one => one.dataset.pages.split(' ')).length"))
                    .as("the tabs, and More features")
                    .isEqualTo(20);
            makeTheLabel(lea);
            scan(lea);
            approveMoreLabels(lea);
            readTheReportAndItsTopic(lea);
            chooseAZoneAndAFeature(lea);
        }
        assertThatThrownBy(() -> command("7612345")).hasMessageContaining("has its first brand already");
    }

    /** Returns the link. */
    private String command(String prefix) {
        List<String> said = new ArrayList<>();
        new FirstBrandCommand("Alpine Thé", prefix, ADMIN, 100_000_000, 3650).run(site.home(), said::add);
        return said.getLast();
    }

    private static void makeTheLabel(Desk lea) {
        Page page = lea.inEachLook("first-1-product").page();
        tabTo(page, "name").type("Mountain tea, 100 g");
        tabTo(page, "gtin").type("7612345000008");
        tabTo(page, "publish").press("Enter");
        lea.isTold("The product is saved").inEachLook("first-2-codes");
        tabTo(page, "orderCodes").press("Enter");
        lea.isTold("The codes are ordered").inEachLook("first-3-labels");
        tabTo(page, "makeLabels").press("Enter");
        lea.isTold("24 items");
    }

    private void scan(Desk lea) throws IOException {
        String link = decode(lea.page().getByTestId("label").screenshot());
        try (BrowserContext phone = site.newContext(
                browser,
                new Browser.NewContextOptions()
                        .setViewportSize(360, 740)
                        .setLocale("en")
                        .setUserAgent("Mozilla/5.0 (Linux; Android 14) Mobile")
                        .setIgnoreHTTPSErrors(true))) {
            Page page = phone.newPage();
            page.navigate(link);
            assertThat(page.getByTestId("verdict")).hasAttribute("data-state", "OPEN");
            Desk.shoot(page, "first-5-phone");
        }
        assertThat(lea.page().getByTestId("scanned")).containsText("was scanned", BrandOffice.SOON);
        lea.inEachLook("first-4-scan");
    }

    private static String decode(byte[] png) throws IOException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
        int[] pixels = image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
        BinaryBitmap bitmap = new BinaryBitmap(
                new HybridBinarizer(new RGBLuminanceSource(image.getWidth(), image.getHeight(), pixels)));
        try {
            // the simple reader gives up on the few codes whose data look like a finder pattern
            Result[] found = new QRCodeMultiReader().decodeMultiple(bitmap, Map.of(DecodeHintType.TRY_HARDER, true));
            return (found.length > 0 ? found[0] : new QRCodeReader().decode(bitmap)).getText();
        } catch (ReaderException e) {
            throw new AssertionError("the label on the screen cannot be read", e);
        }
    }

    private static void approveMoreLabels(Desk lea) {
        String batch = lea.page().getByTestId("label-link").getAttribute("href").replaceFirst(".*/(.{5})[^/]*", "$1");
        DeskSteps.go(lea, "print?batch=" + batch).click("order-print").isTold("waits for approval");
        assertThat(lea.page().getByTestId("approve-alone")).isVisible();
        DeskSteps.go(lea, "tasks").inEachLook("first-tasks");
        assertThat(lea.page().locator("main")).containsText("approve yourself: 976");
        tabTo(lea.page(), "approve-alone").press("Enter");
        lea.isTold("Approved");
    }

    private static void readTheReportAndItsTopic(Desk lea) throws IOException {
        Page page = DeskSteps.go(lea, "monthly").inEachLook("first-monthly").page();
        assertThat(page.getByTestId("summary")).containsText("Scan rate: ");
        String month = page.getByTestId("month")
                .selectOption(new SelectOption().setIndex(2))
                .getFirst();
        Download pdf = page.waitForDownload(() -> tabTo(page, "monthly-pdf").press("Enter"));
        assertThat(pdf.suggestedFilename()).isEqualTo("report-" + month + ".pdf");
        assertThat(Files.readString(pdf.path(), StandardCharsets.ISO_8859_1)).startsWith("%PDF");
        try (Page manual = page.waitForPopup(() -> lea.click("manual"))) {
            manual.waitForLoadState();
            assertThat(manual.locator("h1")).hasText("The monthly report");
            readTheConceptsOnAPhone(manual);
        }
    }

    /** The picture and the table keep their shape, and scroll by themselves. */
    private static void readTheConceptsOnAPhone(Page manual) {
        manual.setViewportSize(360, 640);
        manual.navigate(manual.url().replaceFirst("/manual/.*", "/manual/docs/concepts.md"));
        assertThat(manual.locator("h1")).hasText("Concepts");
        assertThat(manual.evaluate("[...document.querySelectorAll('html, pre, table')]"
                        + ".filter(one => one.scrollWidth > one.clientWidth).map(one => one.localName)"))
                .isEqualTo(List.of("pre", "table"));
        Desk.shoot(manual, "first-manual");
    }

    private static void chooseAZoneAndAFeature(Desk lea) {
        Page page = DeskSteps.go(lea, "zone").choose("zone", "Europe/Zurich").page();
        tabTo(page, "save-zone").press("Enter");
        assertThat(page.locator(".head")).containsText("Europe/Zurich");
        tabTo(page.locator("[data-pages=features]")).press("Enter");
        tabTo(page, "feature").press("Enter");
        assertThat(page.getByTestId("tab-disputes")).isVisible();
    }
}
