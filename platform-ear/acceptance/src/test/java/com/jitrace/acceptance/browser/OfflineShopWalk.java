package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A shop sells with the app while its network is down. */
record OfflineShopWalk(FreshBrand site, ItemsForOwners items) {
    void sellAndReconnect(String language) throws IOException {
        List<String> codes =
                Stream.generate(items::next).limit(5).map(SealedLabel::code).toList();
        try (Phone shop = new Phone(site, site.browser(), language)) {
            Page page = shop.open("/m/#work").sees("work.who").page();
            shop.open("/console/")
                    .type("name", site.user("brand-user"))
                    .type("password", site.password("brand-user"))
                    .tap("sign-in");
            assertThat(page.getByTestId("who")).isAttached();
            shop.open("/m/#work")
                    .type("city", "Hamburg")
                    .tap("place.find")
                    .sees("field.place")
                    .tap("next")
                    .sees("work.sales");
            shop.keepsTheReader().page().context().setOffline(true);
            shop.tap("work.sales").choose("scan.photo", Phone.photoOf(codes.getFirst()));
            assertThat(page.locator("main")).containsText(codes.getFirst());
            for (String code : codes.subList(1, codes.size())) {
                assertThat(shop.type("code", code).tap("work.add").page().locator("main"))
                        .containsText(code);
            }
            shop.sees("work.scanned")
                    .tap("work.record")
                    .sees("work.kept")
                    .page()
                    .reload();
            assertThat(shop.sees("work.offline").page().locator("[data-state=kept]"))
                    .hasCount(5);
            // the server gets the first sale, and its answer is lost
            page.evaluate(
                    "() => { const send = fetch; let lost; window.fetch = async (...asked) => { const answer = await send(...asked);"
                            + " if (asked[0].includes('/sales') && !lost) throw lost = Error(); return answer; }; }");
            page.context().setOffline(false);
            assertThat(page.locator("[data-state=recorded]")).hasCount(5);
            shop.tap("work.shipments")
                    .sees("field.to")
                    .type("code", codes.getFirst())
                    .tap("work.add")
                    .sees("work.scanned")
                    .tap("work.record")
                    .sees("work.refused");
            assertThat(page.locator("[data-state=refused] p[lang=" + language + "]"))
                    .hasText(Pattern.compile(language.equals("en") ? "sold" : "售"));
        }
        codes.forEach(code -> assertThat(items.visitor()
                        .get("/c/" + code + "?format=json")
                        .getAsJsonObject()
                        .get("journey")
                        .toString())
                .containsOnlyOnce("\"sell\""));
    }
}
