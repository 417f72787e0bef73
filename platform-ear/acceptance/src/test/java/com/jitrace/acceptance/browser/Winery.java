package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.FilePayload;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import javax.imageio.ImageIO;

/** The users of the brand: its first administrator Mei, and Wei, whom she invites. */
final class Winery implements AutoCloseable {
    private static final Duration FINAL_WITHIN = Duration.ofSeconds(60);
    private static final String LOT = "L-2026-17";
    private static final int CODES = 500;
    private static final int PACKED = 60;

    private final PublicSite site;
    private final Browser browser;
    private final Desk mei;
    private List<String[]> codes = List.of();
    private String batch = "";

    Winery(PublicSite site, Browser browser) {
        this.site = site;
        this.browser = browser;
        this.mei = Desk.signIn(site, browser, "mei@helan", FirstDayWalk.PASSWORD);
    }

    void invitesAColleague() {
        assertThat(mei.page().getByTestId("tenant")).hasText("Helan Estate");
        assertThat(mei.page().getByTestId("name")).hasValue("Prepared rosé");
        assertThat(mei.open("home").page().getByTestId("first-steps").locator("li"))
                .hasCount(3);
        mei.inEachLook("day-first-steps")
                .click("first-example")
                .click("keep-draft")
                .isTold("The draft is saved.");
        mei.open("products").click("discard").isTold("thrown away");
        assertThat(mei.page().getByTestId("product")).hasCount(0);
        mei.open("team").fill("login", "wei@helan").fill("name", "Wei Chen");
        mei.page().locator("#i\\:roles").getByLabel("brand administrator").check();
        mei.click("invite");
        String link = mei.page().getByTestId("link").innerText();
        try (Desk wei = Desk.stranger(site, browser, link.substring(site.url().length()))) {
            wei.fill("password", FirstDayWalk.PASSWORD).click("join").isTold("Your account is open.");
        }
    }

    void makesAProduct() throws IOException {
        mei.open("products").click("new-product");
        mei.fill("product-gtin", "06921234500019").fill("product-name", "Helan Hong 2021");
        mei.upload("picture-file", new FilePayload("bottle.png", "image/png", picture()))
                .click("add-picture");
        mei.fill("signs", "A mountain is embossed on the glass")
                .click("save-product")
                .isTold("the new version is being recorded");
    }

    private static byte[] picture() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(300, 400, BufferedImage.TYPE_INT_RGB), "png", out);
        return out.toByteArray();
    }

    /** Orders codes; the list for the printer needs the approval of a second user. */
    void ordersCodes() {
        mei.open("goods").untilFinal("submission").open("codes");
        mei.inSight(mei.page().getByTestId("product")).press("ArrowDown");
        mei.page().locator(".ui-autocomplete-item").first().click();
        mei.fill("count", String.valueOf(CODES)).click("order").untilFinal("batch-state");
        batch = mei.page().getByTestId("batch").first().innerText();
        mei.openOrder(batch).click("export-ask").isTold("another administrator");
        approve();
        mei.open("codes");
        assertThat(mei.page().getByTestId("export-state").first())
                .hasAttribute("data-state", "done", new LocatorAssertions.HasAttributeOptions().setTimeout((double)
                                FINAL_WITHIN.toMillis()));
        codes = mei.click("export-link")
                .download("export-download")
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1))
                .toList();
        assertThat(codes).as("the whole batch").hasSize(CODES);
    }

    private void approve() {
        try (Desk wei = Desk.signIn(site, browser, "wei@helan", FirstDayWalk.PASSWORD)) {
            wei.click("todo").click("approve").isTold("Approved.");
        }
    }

    void packs() {
        mei.open("goods")
                .choose("cases-batch", batch)
                .fill("cases-first", "1")
                .fill("cases-last", String.valueOf(PACKED))
                .fill("cases-lot", LOT)
                .fill("cases-each", "6")
                .click("cases-go")
                .isTold("60 items are being packed into 10 cases on pallet")
                .untilFinal("submission")
                .shown("day-packed");
    }

    String invitesADistributor() {
        mei.open("partners")
                .fill("name", "Handel am Fleet")
                .fill("login", "hanna@merchant")
                .fill("places", "Germany")
                .click("admit");
        return mei.page().getByTestId("link").innerText();
    }

    void seesTheDistributorAuthorised() {
        DeskSteps.until(mei.open("partners"), "#tiers tr", "Germany");
    }

    /** Ships by item numbers; the cases and their pallet stay packed. */
    void ships() {
        mei.open("goods")
                .fill("goods-batch", batch)
                .fill("first", "1")
                .fill("last", String.valueOf(PACKED))
                .chooseLabel("to", "Handel am Fleet")
                .click("ship")
                .isTold("60 items are recorded as shipped")
                .untilFinal("submission");
    }

    /** The distributor reported one damaged and three missing pieces: the brand writes off the missing ones and asks for the damaged one back. */
    void settlesTheDelivery() {
        mei.open("home").shown("day-brand-told");
        mei.follow("Handel am Fleet is missing 3 pieces").shown("day-delivery");
        mei.click("report-write-off");
        mei.page().getByTestId("report-word").first().fill("lost");
        mei.click("report-WRITE_OFF");
        mei.isTold("3 pieces are being written off");
        mei.page().getByTestId("report-ASK_BACK").last().click();
        mei.isTold("Handel am Fleet is asked to give back 1 piece");
    }

    /** Records the return of the damaged piece; then no report is open. */
    void takesTheBrokenOneBack() {
        awaitAtDeliveries("report-TAKE_BACK");
        mei.click("report-TAKE_BACK").isTold("1 piece is recorded as yours again");
        awaitAtDeliveries("reports-none");
        mei.open("home");
        assertThat(mei.page().getByTestId("todo").filter(new Locator.FilterOptions().setHasText("Handel am Fleet")))
                .hasCount(0);
    }

    private void awaitAtDeliveries(String what) {
        DeskSteps.until(mei.open("incoming"), "[data-testid=" + what + "]", "");
    }

    void readsTheReport(String words) {
        mei.open("reports").click("report");
        assertThat(mei.page().getByTestId("report-details")).hasText(words);
        mei.shown("day-report");
    }

    void recallsTheLot() {
        mei.open("recalls").fill("recall-lot", LOT).click("simulate").fill("reason", "The cork may leak");
        mei.fill("remedy", "Bring the bottle back to the shop").fill("confirmation", LOT);
        mei.click("recall").isTold("Another administrator can now approve the recall.");
        approve();
        mei.open("goods").untilFinal("submission");
    }

    /** Wei has forgotten his password. Mei makes a link for him and does not learn the new password. */
    void findsALostPassword() {
        try (Desk wei = Desk.stranger(site, browser, "/console/signin.xhtml")) {
            assertThat(wei.click("forgot").page().getByTestId("forgot-how")).containsText("Ask an administrator");
        }
        mei.open("team").click("help-wei@helan");
        String link = mei.page().getByTestId("password-link").innerText();
        Page page;
        try (Desk wei = Desk.stranger(site, browser, link.substring(site.url().length()))) {
            page = wei.fill("password", "another four words for him")
                    .click("choose-password")
                    .page();
            assertThat(page.getByTestId("notice")).containsText("password");
        }
        Desk.signIn(site, browser, "wei@helan", "another four words for him").close();
    }

    /** @param index place on the pallet that went to the distributor */
    String code(int index) {
        return codes.get(index)[2];
    }

    /** The URL in the printed code of an item. */
    String item(int index) {
        return codes.get(index)[3];
    }

    int packed() {
        return PACKED;
    }

    @Override
    public void close() {
        mei.close();
    }
}
