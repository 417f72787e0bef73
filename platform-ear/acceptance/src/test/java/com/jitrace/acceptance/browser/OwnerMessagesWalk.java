package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.chain.entry.ItemReference;
import java.util.List;
import java.util.Map;

/** A brand reaches its owners with a recall, service entries and news. */
record OwnerMessagesWalk(FreshBrand site, ItemsForOwners items) {
    void hearOfRecall() {
        SealedLabel sound = items.next();
        SealedLabel recalled = items.next();
        try (TestReceiver service = new TestReceiver();
                TestReceiver former = new TestReceiver();
                Phone owner = new Phone(site, site.browser(), "en", PhoneQuirks.pushingTo(former.url()));
                Desk desk = Desk.signIn(site, "brand-admin")) {
            sound.claim(owner, "passkey");
            owner.open("/m/#claim/" + recalled.code())
                    .enterPurchase(recalled.hidden())
                    .tap("messages.choose", "messages.push")
                    .sees("messages.push-on");
            String address = recalled.code() + "@owner.example";
            owner.type("mail", address).tap("messages.mail-go").sees("messages.mail-unconfirmed");
            owner.page().waitForCondition(() -> !site.mail().to(address).isEmpty());
            owner.open("/m/"
                            + site.mail()
                                    .to(address)
                                    .getFirst()
                                    .replace("=\r\n", "")
                                    .replaceFirst("(?s).*?(#mail/\\w+).*", "$1"))
                    .sees("mail.ERASE")
                    .tap("mail.CONFIRM")
                    .sees("mail.CONFIRM.done");

            String renewal = items.visitor()
                    .call("GET", "/m/push-renewal.js", "text/plain", "")
                    .body();
            owner.page().evaluate(PhoneQuirks.RENEW_PUSH.replace("SCRIPT", renewal), service.url());
            recall(recalled);

            owner.page()
                    .waitForCondition(() -> site.mail().to(address).getLast().contains("may burst"));
            assertThat(owner.open("/m/").sees("home.warnings").read("warnings"))
                    .contains(recalled.code())
                    .doesNotContain(sound.code());
            assertThat(owner.tap("tab-items").sees("items.kept").read("item")).contains(recalled.code(), "Recalled");
            assertThat(owner.open("/c/" + recalled.code()).page().locator("#yours.red"))
                    .isVisible();
            owner.look("verdict-yours-recalled").tap("yours-item").sees("item.recalled");
            assertThat(desk.open("recalls").click("to-progress").page().getByTestId("owners-reached"))
                    .hasText("Owners reached: 1 of 1");
            desk.shown("recall-owners");
            assertThat(service.take())
                    .singleElement()
                    .matches(call -> call.header("authorization").startsWith("vapid t="));
            String worker = items.visitor()
                    .call("GET", "/m/worker.js", "text/plain", "")
                    .body();
            assertThat(owner.open("about:blank")
                            .page()
                            .evaluate(
                                    PhoneQuirks.SHOW_AND_TAP,
                                    List.of(worker, Map.of("title", "Recall", "link", "/m/#items"))))
                    .isEqualTo(List.of("Recall", "/m/#items"));
        }
    }

    void findWarrantyServiceAndNews() {
        SealedLabel label = items.next();
        try (TestReceiver service = new TestReceiver();
                Phone owner = new Phone(site, site.browser(), "zh-CN", PhoneQuirks.pushingTo(service.url()));
                Desk desk = Desk.signIn(site, "brand-admin");
                Desk workshop = Desk.signIn(site, "distributor")) {
            label.claim(owner, "passkey");
            owner.tap("messages.choose", "messages.push", "messages.news-yes").sees("messages.news-on");
            desk.open("aftersales")
                    .choose("product", items.product())
                    .fill("months", "24")
                    .fill("terms", "Cork and seal")
                    .click("offer")
                    .isTold("saved");
            desk.chooseLabel("partner", site.partnerName()).click("appoint").isTold("appointed");
            desk.fill("news-title", "<b>Harvest</b>")
                    .fill("news-text", "The cellar is open.")
                    .click("send")
                    .isTold("being sent")
                    .shown("aftersales");
            workshop.open("service")
                    .fill("code", label.link())
                    .click("open-book")
                    .fill("words", "New <i>cork</i>")
                    .click("write")
                    .isTold("in the service book")
                    .shown("service");

            assertThat(owner.tap("yours.see").sees("warranty.until").page().locator("main"))
                    .containsText("New <i>cork</i>");
            assertThat(owner.tap("messages.choose").page().locator("main")).containsText("<b>Harvest</b>");
            workshop.click("withdraw").isTold("withdrawn");
            owner.tap("yours.see").sees("service.withdrawn");
        }
    }

    private void recall(SealedLabel label) {
        ItemReference item = ItemReference.parse(items.visitor()
                .get("/api/v1/items/00000000000000/" + label.code() + "/owner")
                .getAsJsonObject()
                .get("item")
                .getAsString());
        String approval = items.brand()
                .post(
                        "/api/v1/recalls",
                        "{\"batch\":\"%s\",\"first\":%d,\"last\":%d,\"reason\":\"It may burst\",\"remedy\":\"Bring it back\"}"
                                .formatted(item.batch(), item.index(), item.index()))
                .get("approval")
                .getAsString();
        new OrganisationClient(site, site.apiKey("brand-admin-2"))
                .post("/api/v1/approvals/" + approval + "/decisions", "{\"approve\":true}");
        items.brand().settle();
    }
}
