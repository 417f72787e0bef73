package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.BrandSite;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import javax.imageio.ImageIO;

/** A consumer without script reports a problem with photos; the brand reads, answers and closes the report; the consumer reads the answer. */
final class ReportWalk {
    private static final int WIDTH_PIXELS = 320;

    private final BrandOffice office;
    private final BrandSite site;
    private final Browser browser;

    ReportWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
        browser = office.site.browser();
    }

    void walk() throws IOException {
        try (BrowserContext plain = site.newContext(
                browser,
                new Browser.NewContextOptions()
                        .setViewportSize(WIDTH_PIXELS, 640)
                        .setJavaScriptEnabled(false)
                        .setLocale("en"))) {
            Page reader = plain.newPage();
            reader.navigate(site.item("SOLD") + "?region=DE-HH");
            String headline = reader.getByTestId("headline").innerText();
            String advice = reader.getByTestId("advice").innerText();
            String reference = report(reader);
            String status = statusLink(reader);
            ReportPdfWalk evidence = new ReportPdfWalk(site, reader, reference, headline, advice);
            evidence.isWhatThePageSaid();
            evidence.isCheckedByTheVerifierAlone();
            evidence.aProgramGetsItToo();
            assertThat(plain.cookies()).map(cookie -> cookie.name).containsExactly("jitrace-reports");
            Desk brand = office.brandAt("home");
            answer(brand, reader, status, reference);
            evidence.keepsTheAnswerAndShowsWhatCame("Thank you. The shop was visited.");
            erase(brand, reader, status, reference);
            assertThat(plain.cookies()).isEmpty();
        }
        aPhoneKeepsItsPhotosAndFindsItsReportAgain();
    }

    /** The photos are as large as a phone's. The form is refused, and then the connection fails, before it is taken. */
    private void aPhoneKeepsItsPhotosAndFindsItsReportAgain() throws IOException {
        try (BrowserContext context = site.newContext(browser, new Browser.NewContextOptions().setLocale("en"))) {
            Page phone = context.newPage();
            phone.navigate(site.item("OPEN"));
            assertThat(phone.getByTestId("own-report")).hasCount(0);
            phone.getByTestId("report-problem").click();
            phone.getByTestId("kind-FAULTY").check();
            phone.getByTestId("next").click();
            for (int photo = 1; photo <= 3; photo++) {
                phone.getByTestId("photo" + photo).setInputFiles(largePhoto(photo));
            }
            phone.getByTestId("region").fill("near the station");
            phone.getByTestId("send").click();
            assertThat(phone.getByTestId("faults")).containsText("We found no such place");
            phone.getByTestId("region").fill("DE-HH");
            context.setOffline(true);
            phone.getByTestId("send").click();
            assertThat(phone.getByTestId("faults")).containsText("The report was not sent.");
            context.setOffline(false);
            phone.getByTestId("send").click();
            String reference = phone.getByTestId("reference").innerText();

            Desk brand = office.brandAt("reports");
            brand.page().getByText(reference).click();
            assertThat(brand.page().getByTestId("report-photo")).hasCount(3);
            brand.fill("answer", "We send you another.").click("close");

            phone.navigate(site.item("OPEN"));
            phone.getByTestId("own-report").click();
            assertThat(phone.getByTestId("answer")).hasText("We send you another.");
        }
    }

    /** 3.8 MB. */
    private static FilePayload largePhoto(int seed) throws IOException {
        BufferedImage noise = new BufferedImage(1_300, 975, BufferedImage.TYPE_INT_RGB);
        noise.setRGB(0, 0, 1_300, 975, new Random(seed).ints(1_300L * 975).toArray(), 0, 1_300);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(noise, "png", out);
        return new FilePayload("photo.png", "image/png", out.toByteArray());
    }

    private String report(Page reader) throws IOException {
        reader.getByTestId("report-problem").click();
        shown(reader, "report-1");
        reader.getByTestId("kind-COPIED").check();
        reader.getByTestId("next").click();
        shown(reader, "report-2");
        reader.getByTestId("send").click();
        assertThat(reader.getByTestId("faults")).containsText("Say what you saw, add a photo, or name the shop.");
        reader.getByTestId("photo1")
                .setInputFiles(new FilePayload("x.jpg", "image/jpeg", "<html>".getBytes(StandardCharsets.UTF_8)));
        reader.getByTestId("shop").fill("Kiosk am Hafen");
        reader.getByTestId("send").click();
        assertThat(reader.getByTestId("faults")).containsText("A file is not a JPEG, PNG or WebP picture");
        assertThat(reader.getByTestId("shop")).hasValue("Kiosk am Hafen");
        reader.getByTestId("photo1").setInputFiles(new FilePayload("label.png", "image/png", picture()));
        reader.getByTestId("details").fill("Two bottles on the shelf carry the same code <b>here</b>.");
        reader.getByTestId("city").fill("Hamburg");
        reader.getByTestId("region").fill("nowhere at all");
        reader.getByTestId("send").click();
        assertThat(reader.getByTestId("faults")).containsText("We found no such place, or several.");
        assertThat(reader.getByTestId("city")).hasValue("Hamburg");
        assertThat(reader.getByTestId("photos-again")).isVisible();
        reader.getByTestId("photo1").setInputFiles(largePhoto(1));
        reader.getByTestId("photo2").setInputFiles(largePhoto(2));
        reader.getByTestId("photo3").setInputFiles(largePhoto(3));
        reader.getByTestId("region").fill("DE-HH");
        reader.getByTestId("send").click();
        assertThat(reader.getByTestId("status")).hasText("not looked at yet");
        shown(reader, "report-3");
        reader.getByTestId("contact").fill("anna@example.org");
        reader.getByTestId("reach").click();
        assertThat(reader.getByTestId("reachable")).isVisible();
        return reader.getByTestId("reference").innerText();
    }

    private void answer(Desk brand, Page reader, String status, String reference) {
        assertThat(brand.page().getByText("reports of consumers to look at")).isVisible();
        office.brandAt("reports").page().getByText(reference).click();
        assertThat(brand.page().getByTestId("report-kind"))
                .hasText("The code looks copied, or I saw it on another item");
        assertThat(brand.page().getByTestId("report-details"))
                .hasText("Two bottles on the shelf carry the same code <b>here</b>.");
        assertThat(brand.page().getByTestId("report-contact")).hasText("anna@example.org");
        assertThat(brand.page().getByTestId("report-photo").last()).hasJSProperty("naturalWidth", 1_024);
        assertThat(brand.page().getByTestId("contact-advice")).isVisible();

        brand.click("close").isRefused("Write an answer before you close the report.");
        brand.click("look").isTold("The consumer sees that you are looking into it.");
        open(reader, status);
        assertThat(reader.getByTestId("status")).hasText("being looked into");
        brand.page().getByText(reference).click();
        brand.fill("answer", "Thank you. The shop was visited.").click("close").isTold("the contact is erased");
        brand.page().getByText(reference).click();
        assertThat(brand.page().getByTestId("report-contact")).hasText("");
        open(reader, status);
        assertThat(reader.getByTestId("status")).hasText("closed");
        assertThat(reader.getByTestId("answer")).hasText("Thank you. The shop was visited.");
        assertThat(reader.getByTestId("contact")).hasCount(0);
        assertThat(ReportPdfWalk.post(reader, status.replaceFirst("#.*", "#" + "0".repeat(43)))
                        .status())
                .as("a secret that nobody has")
                .isEqualTo(404);
    }

    private void erase(Desk brand, Page reader, String status, String reference) {
        open(reader, status);
        reader.getByTestId("erasure").click();
        reader.getByTestId("erase").click();
        assertThat(reader.getByTestId("erased")).isVisible();
        shown(reader, "report-erased");
        office.brandAt("reports").page().getByText(reference).click();
        assertThat(brand.page().getByTestId("report-details")).containsText("are erased");
        assertThat(brand.page().getByTestId("report-photo")).hasCount(0);
    }

    /** The accessibility check needs script, so it opens the same address in a browser that runs scripts. */
    private void shown(Page page, String name) {
        try (BrowserContext scripted = site.newContext(
                browser,
                new Browser.NewContextOptions()
                        .setViewportSize(WIDTH_PIXELS, 640)
                        .setLocale("en"))) {
            Page same = scripted.newPage();
            boolean stored = page.getByTestId("step-3").count() > 0;
            same.navigate(stored ? statusLink(page) : page.url());
            assertThat(same.getByTestId("item")).isVisible();
            same.waitForLoadState();
            int wide = ((Number) same.evaluate("() => document.documentElement.scrollWidth")).intValue();
            assertThat(wide).as(name + " scrolls sideways").isLessThanOrEqualTo(WIDTH_PIXELS);
            Desk.shoot(same, "public-" + name);
        }
    }

    static String statusLink(Page reader) {
        return reader.url().replaceFirst("/report/.*", "")
                + reader.getByTestId("status-link").getAttribute("href");
    }

    /** Without scripts, the link asks to be pasted. */
    private static void open(Page reader, String link) {
        reader.navigate(link.replaceFirst("#.*", ""));
        reader.getByTestId("paste-link").fill(link);
        reader.getByTestId("open-link").click();
    }

    static byte[] picture() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(300, 400, BufferedImage.TYPE_INT_RGB), "png", out);
        return out.toByteArray();
    }
}
