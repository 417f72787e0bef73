package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;

/** Two bottles lie in Hamburg. One label is copied in Shanghai, and a shop assistant registers the other bottle. */
record DisputesWalk(FreshBrand site, ItemsForOwners items) {

    void theBuyerOfACopyIsWarnedAndTheTrueBottleGoesToItsBuyerByTheReceipt() {
        SealedLabel bottle = items.next();
        try (Phone far = new Phone(site, site.browser(), "zh-CN");
                Phone buyer = new Phone(site, site.browser(), "en")) {
            far.open("/m/#claim/" + bottle.code())
                    .type("inner", bottle.hidden())
                    .tap("claim.go")
                    .type("city", "上海")
                    .tap("place.find", "next");
            far.sees("refused.CONTRADICTS_RECORD");

            items.brand().post("/api/v1/sales", "{\"codes\":[\"" + bottle.code() + "\"],\"region\":\"DE-HH\"}");
            items.brand().settle();
            String receipt = items.brand()
                    .post("/api/v1/receipt-codes", "{\"code\":\"" + bottle.code() + "\"}")
                    .get("url")
                    .getAsString();
            buyer.open(receipt.substring(receipt.indexOf("/m/")))
                    .sees("claim.receipt")
                    .tap("next");
            String number = buyer.sees("backing.sale").tap("yours.see").read("certificate");
            assertThat(buyer.certificate("pdf")).isNotEmptyFile();

            String link = buyer.tap("share")
                    .type("for", "listing 7")
                    .tap("share.make")
                    .read("address");
            assertThat(buyer.open(link).look("own-backed").read("which-item")).contains("/0", number);
            String digits = buyer.read("digits");
            assertThat(buyer.open(link).read("digits")).isEqualTo(digits);
            assertThat(far.open("/c/" + bottle.code()).read("which-item")).contains("/0", number);
        }
    }

    void theBrandDisputesTheAssistantsRegistrationInPublicAndReadsBothSides() {
        SealedLabel bottle = items.next();
        try (Phone assistant = new Phone(site, site.browser(), "en");
                Phone buyer = new Phone(site, site.browser(), "en");
                Desk desk = Desk.signIn(site, "brand-admin")) {
            assistant.open("/m/#claim/" + bottle.code()).enterPurchase(bottle.hidden());
            assistant.sees("backing.word");
            buyer.open("/c/" + bottle.code())
                    .tap("bought-new")
                    .type("inner", bottle.hidden())
                    .tap("claim.go")
                    .sees("dispute.ask.word")
                    .type("words", "Receipt <b>17</b>")
                    .tap("dispute.go");
            buyer.sees("dispute.OPEN");

            desk.open("disputes").click("step-MARK").isTold("The mark is sent");
            items.brand().settle();
            assistant
                    .open("/m/#dispute/" + bottle.code())
                    .sees("dispute.notice.word")
                    .type("words", "A present")
                    .tap("dispute.answer")
                    .sees("dispute.answered");
            desk.fill("code", bottle.code())
                    .click("open")
                    .isTold("The dispute is open")
                    .shown("console-disputes");
            assertThat(desk.page().getByTestId("dispute").innerText())
                    .contains("Receipt <b>17</b>", "A present", "You can void the registration from");
            assertThat(desk.page().getByTestId("step-VOID")).hasCount(0);
            assertThat(buyer.open("/c/" + bottle.code())
                            .look("verdict-disputed")
                            .read("verdict"))
                    .contains("The brand disputes");
            assertThat(wordsCheck(bottle, "nothing on the page")).isEqualTo("ok");
            assertThat(wordsCheck(bottle, "The brand disputes")).isEqualTo("no");
            assertThat(wordsCheck(bottle, "four sails")).isEqualTo("no");
            assertThat(wordsCheck(bottle, "Brut")).isEqualTo("no");

            assistant
                    .open("/m/#item/" + bottle.code())
                    .tap("renounce", "renounce.go")
                    .sees("renounce.done");
            desk.open("disputes").click("step-ACCEPT").isTold("The buyer can register");
            buyer.open("/m/#claim/" + bottle.code())
                    .sees("dispute.ACCEPTED")
                    .tap("next")
                    .sees("yours");
        }
    }

    /** What the browser's check says when these words are changed on the page. */
    private String wordsCheck(SealedLabel bottle, String changed) {
        try (BrowserContext context = site.newContext(site.browser())) {
            Page page = context.newPage();
            String address = site.url() + "/c/" + bottle.code() + "?lang=en";
            page.route(
                    address::equals,
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("text/html;charset=utf-8")
                            .setBody(route.fetch().text().replace(changed, "Grand Cru"))));
            page.navigate(address);
            page.getByTestId("check-open").click();
            return page.locator("[data-step=words]").getAttribute("data-result");
        }
    }
}
