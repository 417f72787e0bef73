package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.chain.merkle.Hash;
import com.microsoft.playwright.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Owners hand items on: in person, as a collection, as a present and by post. */
record HandOverWalk(FreshBrand site, ItemsForOwners items) {
    void inPerson() throws IOException {
        SealedLabel label = items.next();
        try (Browser filming = ChromiumFinder.launch(
                        site.playwright(),
                        FakeCamera.seeing(
                                site.started().home().resolve("label.y4m"),
                                List.of(FakeCamera.Symbol.qr(label.link()))));
                Phone first = new Phone(site, filming, "en").withoutLooking();
                Phone second = new Phone(site, site.browser(), "en").withoutLooking()) {
            long begun = System.nanoTime();
            first.open("/m/").tap("scan.camera", "claim").sees("claim.scratch").picture("film-1");
            first.enterPurchase(label.hidden()).sees("yours").picture("film-2");
            first.keepKey("passkey");
            String number = first.tap("yours.see").read("certificate");
            first.picture("film-3");
            String certificate = "{\"sha256\":\"" + sha256(first.certificate("json")) + "\"}";
            String link = first.tap("share")
                            .type("for", "listing 48213")
                            .tap("share.make")
                            .read("address")
                            .replaceFirst(".*/own/", "/own/")
                    + "?format=json";
            assertThat(items.visitor().get(link).toString())
                    .contains("listing 48213")
                    .doesNotContain(label.code());
            first.tap("tab-items", "item", "give", "give.make")
                    .sees("give.scan")
                    .picture("film-4");
            second.open("/m/").choose("scan.photo", first.photo()).tap("take.ready");
            assertThat(first.read("pair")).isEqualTo(second.read("pair"));
            first.picture("film-5");
            long tapped = System.nanoTime();
            first.tap("give.hand-over").sees("given");
            assertThat(items.visitor().call("GET", link, "text/html", "").statusCode())
                    .isEqualTo(410);
            assertThat(items.visitor()
                            .post("/api/v1/certificates/checks", certificate)
                            .get("holds")
                            .getAsBoolean())
                    .isFalse();
            long ended = System.nanoTime();
            second.sees("yours").picture("film-6");
            assertThat(second.tap("yours.see").read("certificate")).isNotEqualTo(number);
            System.out.printf(
                    "owners: scan to the next owner's certificate %.1f s; the first one's certificate and link ended after %.1f s%n",
                    (System.nanoTime() - begun) / 1e9, (ended - tapped) / 1e9);
            assertThat(second.open("/c/" + label.code()).page().getByTestId("yours"))
                    .isVisible();
            assertThat(first.open("/c/" + label.code()).page().getByTestId("yours"))
                    .isHidden();
            assertThat(second.page().context().cookies()).isEmpty();
        }
        items.onRecord().isEverywhere(label.code(), "SOLD");
    }

    private static String sha256(Path file) throws IOException {
        return Hash.over(Files.readAllBytes(file)).hex();
    }

    void collectionAndPresent(String language) {
        SealedLabel one = items.next();
        SealedLabel other = items.next();
        items.brand().post("/api/v1/sales", "{\"codes\":[\"" + other.code() + "\"],\"region\":\"DE-BE\"}");
        items.brand().settle();
        items.onRecord().isEverywhere(other.code(), "SOLD");
        try (Phone seller = new Phone(site, site.browser(), language);
                Phone buyer = new Phone(site, site.browser(), language)) {
            one.claim(seller, "none");
            seller.open("/m/#claim/" + other.code())
                    .type("inner", other.hidden())
                    .tap("claim.go")
                    .sees("claim.price-returnable")
                    .tap("next", "yours.see", "give")
                    .sees("sheet.hand-over")
                    .putSheetAway();
            String cancelled = seller.sees("give.last-word")
                    .tap("give.make")
                    .sees("give.scan")
                    .read("address");
            seller.tap("give.cancel", "items-" + one.code(), "give.make");
            buyer.open(cancelled).sees("refused.OFFER_ENDED");
            buyer.open(seller.read("address")).sees("take.head").tap("take.ready");
            buyer.sees("take.stay");
            seller.sees("give.money").tap("give.hand-over").sees("given");
            seller.tap("erase.purchase", "erase").sees("erase.purchase.done");
            buyer.sees("yours").open("/m/#give/" + one.code()).putSheetAway();
            buyer.tap("how-present", "give.make").sees("give.card");
            seller.open(buyer.read("address")).tap("take.ready").sees("yours");
            buyer.tap("tab-items").sees("state.gone").sees("state.fine");
        }
    }

    void byPost() throws IOException {
        SealedLabel label = items.next();
        try (Phone seller = new Phone(site, site.browser(), "zh-CN", PhoneQuirks.WECHAT);
                Phone buyer = new Phone(site, site.browser(), "en", PhoneQuirks.SAFARI_15);
                Desk desk = Desk.signIn(site, "brand-admin")) {
            String sellersSheet = registerInWeChat(seller, label);
            seller.tap("yours.see", "certificate.jwt").sees("refused.IN_APP");
            seller.tap("share").type("for", "闲鱼 7").tap("share.make").read("address");
            seller.open("/m/#give/" + label.code());
            String invitation =
                    seller.tap("how-sent", "give.make").sees("give.send").read("address");
            String buyersSheet = buyer.open(invitation)
                    .tap("take.ready")
                    .sees("keep.first.text")
                    .putSheetAway();
            buyer.sees("take.by-post");

            restore(buyer, buyersSheet).sees("state.taking");
            assertThat(restore(seller, sellersSheet)
                            .sees("state.ready")
                            .tap("item", "share")
                            .page()
                            .locator("main"))
                    .containsText("闲鱼 7");
            seller.tap("tab-home")
                    .sees("home.warnings")
                    .tap("item", "next")
                    .sees("give.by-post")
                    .tap("give.hand-over")
                    .sees("given");
            assertThat(seller.open("/m/#item/" + label.code())
                            .sees("item.handed-on")
                            .page()
                            .getByTestId("recover"))
                    .hasCount(0);

            SealedLabel later = items.next();
            buyer.wipe()
                    .open("/m/#claim/" + later.code())
                    .tap("keep.before", "keep.have")
                    .type("secret", buyersSheet)
                    .tap("restore.go")
                    .enterPurchase(later.hidden())
                    .sees("yours");
            assertThat(buyer.tap("tab-items").page().locator(".item .chip.green"))
                    .hasCount(2);

            seller.open("/m/#recover/" + label.code())
                    .type("inner", label.hidden())
                    .type("words", "Receipt 18")
                    .tap("recover.go")
                    .sees("recover.ASKED");
            desk.open("recoveries").page().getByLabel("I have seen proof").check();
            desk.click("announce").isTold("Announced");
            items.brand().settle();
            assertThat(buyer.open("/c/" + label.code()).page().locator("#yours.red"))
                    .isVisible();
            buyer.look("verdict-yours-contested").tap("yours-veto").sees("veto.done");
            seller.open("/m/#recover/" + label.code()).sees("recover.STOPPED");
        }
    }

    /** The owner has registered one item in WeChat and another in the phone's own browser, and then wants one list. */
    void registerInWeChatAndJoinTheSheets() throws IOException {
        SealedLabel first = items.next();
        SealedLabel second = items.next();
        try (Phone weChat = new Phone(site, site.browser(), "zh-CN", PhoneQuirks.WECHAT);
                Phone browser = new Phone(site, site.browser(), "zh-CN")) {
            String ofWeChat = registerInWeChat(weChat, first);
            second.claim(browser, "none");

            String ofBrowser = browser.open("/m/#restore")
                    .type("secret", ofWeChat)
                    .tap("restore.go")
                    .sees("join.text")
                    .tap("join.go")
                    .sees("join.sheet")
                    .putSheetAway();
            assertThat(browser.sees("join.done").tap("items").page().locator(".item .chip.green"))
                    .hasCount(2);

            weChat.open("/m/#restore").type("secret", ofBrowser).tap("restore.go");
            assertThat(weChat.page().locator(".item .chip.green")).hasCount(2);
        }
    }

    /** Nothing is registered before a group of the sheet was typed back. The scanned cap is not typed. Returns the sheet. */
    private String registerInWeChat(Phone phone, SealedLabel label) throws IOException {
        String shown = phone.open("/m/")
                .choose("scan.photo", Phone.photoOf(site.url() + "/h/" + label.code() + label.hidden()))
                .tap("claim")
                .enterPlace()
                .sees("keep.first.text")
                .sees("sheet.write")
                .read("sheet");
        assertThat(phone.page().url()).doesNotContain(label.hidden());
        assertThat(phone.page().getByTestId("sheet.save")).hasCount(0);
        phone.tap("sheet.done").type("group", "saved it").tap("sheet.check").sees("refused.SHEET_GROUP");
        assertThat(items.visitor()
                        .get("/api/v1/items/00000000000000/" + label.code() + "/owner")
                        .toString())
                .doesNotContain("\"owner\"")
                .contains("\"waiting\":false");

        String sheet = phone.tap("sheet.again").putSheetAway();
        assertThat(sheet).isEqualToIgnoringWhitespace(shown);
        phone.sees("yours");
        return sheet;
    }

    private static Phone restore(Phone phone, String sheet) {
        return phone.wipe()
                .tap("tab-items")
                .sees("items.before")
                .tap("restore")
                .type("secret", sheet)
                .tap("restore.go");
    }
}
