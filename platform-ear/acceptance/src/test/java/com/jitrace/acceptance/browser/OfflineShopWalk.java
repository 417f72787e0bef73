package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A shop sells with the app while its network is down.
 *
 * @param labels of five released items; the first two are recalled
 */
record OfflineShopWalk(FreshBrand site, List<String[]> labels, String language) {
    /** The server gets the first sale, and its answer is lost. */
    private static final String LOSE_ONE_ANSWER =
            "() => { const send = fetch; let lost; window.fetch = async (...asked) => { const answer = await send(...asked);"
                    + " if (asked[0].includes('/sales') && !lost) throw lost = Error(); return answer; }; }";

    void sellAndReconnect(boolean inspectScreens) throws IOException {
        try (Phone shop = new Phone(site, site.browser(), language);
                Phone buyer = new Phone(site, site.browser(), language).withoutLooking()) {
            signIn(inspectScreens ? shop : shop.withoutLooking());
            sellOffline(shop);
            buyer.open("/m/#claim/" + code(4)).enterPurchase(labels.get(4)[4]);
            buyer.sees("yours");
            reconnect(shop);
            handOverAndTakeBack(shop, buyer);
            scan(shop.tap("work.shipments").sees("field.to"), 2)
                    .tap("work.record")
                    .sees("work.refused");
            assertThat(shop.page().locator("[data-state=refused] p[lang=" + language + "]"))
                    .hasText(Pattern.compile(language.equals("en") ? "sold" : "售"));
        }
    }

    private void signIn(Phone shop) {
        shop.open("/m/#work")
                .sees("work.who")
                .open("/console/")
                .type("name", site.user("brand-user"))
                .type("password", site.password("brand-user"))
                .tap("sign-in");
        assertThat(shop.page().getByTestId("who")).isAttached();
        shop.open("/m/#work").type("city", "Hamburg").tap("place.find", "next").sees("work.recalls");
    }

    private void sellOffline(Phone shop) throws IOException {
        Page page = shop.keepsTheReader().page();
        page.context().setOffline(true);
        page.reload();
        shop.tap("work.sales");
        for (int item : List.of(0, 1)) {
            shop.type("code", labels.get(item)[3]).tap("work.add").sees("refused.RECALLED_AT_TILL");
            assertThat(page.locator("[role=alert]")).containsText(code(item));
        }
        shop.choose("scan.photo", Phone.photoOf(code(2)));
        assertThat(page.locator("main")).containsText(code(2));
        scan(shop, 3);
        scan(shop, 4).sees("work.scanned").tap("work.record");
        assertThat(page.locator("[data-state=kept]")).hasCount(3);
        page.reload();
        assertThat(shop.sees("work.offline").page().locator("[data-state=kept]"))
                .hasCount(3);
    }

    private void reconnect(Phone shop) {
        shop.page().evaluate(LOSE_ONE_ANSWER);
        shop.page().context().setOffline(false);
        assertThat(shop.page().locator("[data-state=recorded]")).hasCount(2);
        shop.sees("work.registered.owner");
        for (int item : List.of(2, 3)) {
            assertThat(new OrganisationClient(site, "")
                            .get("/c/" + code(item) + "?format=json")
                            .getAsJsonObject()
                            .get("journey")
                            .toString())
                    .containsOnlyOnce("\"sell\"");
        }
    }

    private void handOverAndTakeBack(Phone shop, Phone buyer) {
        Page page = shop.page();
        Locator hand = page.locator("[data-state=recorded]")
                .filter(new Locator.FilterOptions().setHasText(code(3)))
                .getByTestId("work.hand");
        hand.click();
        // the receipt's link has the site's own address, not the name that phones use for passkeys
        buyer.open(site.url() + "/m/")
                .choose("scan.photo", shop.sees("work.hand.how").photo());
        assertThat(buyer.page()).hasURL(Pattern.compile("#claim/" + code(3) + "/."));
        scan(shop.tap("work.hand.done", "work.returns"), 3).tap("work.record");
        assertThat(page.locator("[data-state=recorded]")).hasCount(3);
        assertThat(hand).hasCount(0);
        assertThat(page.locator("main")).not().containsText(language.equals("en") ? "No network" : "没有网络");
    }

    private Phone scan(Phone shop, int item) {
        assertThat(shop.type("code", code(item))
                        .tap("work.add")
                        .page()
                        .locator("[data-state=scanned]")
                        .first())
                .containsText(code(item));
        return shop;
    }

    private String code(int item) {
        return labels.get(item)[2];
    }
}
