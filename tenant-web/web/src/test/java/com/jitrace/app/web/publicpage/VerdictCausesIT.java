package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

/** What an item's page says after the records and checks that cause each state. */
class VerdictCausesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();

    @Test
    void oneItemGoesFromItsOrderToItsRecall() {
        Batch wine = BRAND.issued(BRAND.product("Brut"), 10);
        String item = address(wine, 2);
        assertSays(item, "NOT_RELEASED", "Not released for sale. Do not buy it,", "此商品尚未出厂。");

        BRAND.admin.record("releases", wine.items(0, 4).in("FR-GES"));
        assertSays(item, "OPEN", "check the place and the item too", "请再核对地点和实物");

        BRAND.partner().holds(wine.items(0, 4));
        assertSays(item + "region=DE-HH&", "MATCH", "Status and place both fit.", "状态与地点均相符");

        BRAND.partner()
                .distributor
                .record("sales", Body.codes(wine.code(2)).in("DE-NW").and("city", "Köln"));
        assertSays(item, "SOLD", "in Köln. If someone offers it", "售出");
        assertSays(item + "region=US-NY&", "SOLD", "in Köln.", "售出");
        assertThat(page(item + "region=US-NY&lang=zh-CN").text())
                .as("a present")
                .doesNotContain("✗", "data-answer=\"DIFFERS\"");

        BRAND.admin.record(
                "batches/" + wine.ref() + "/cancellations", Body.of("first", 8).and("last", 9));
        assertSays(address(wine, 9), "CANCELLED", BRAND.organisation.name() + " cancelled this code.", "已作废此码。");

        BRAND.approved(
                "recalls",
                Body.of("batch", wine.ref()).and("reason", "The cork may leak").and("remedy", "Bring it back"));
        assertSays(item, "RECALLED", "Code batch " + wine.ref() + ": The cork may leak. Bring it back.", "产品召回：请停止使用。");
        assertThat(wine.state(9)).as("a recall counts more than a cancellation").isEqualTo("RECALLED");
    }

    @Test
    void anItemOutsideItsHoldersTerritoryDoesNotFit() {
        // the shared brand has a partner for all markets
        TestBrand brand = TestBrand.fresh("Exporter");
        Batch wine = brand.released(brand.product("Blanc"), 1);
        TestPartner importer = brand.newPartner("Importer");
        importer.authorise(TestPartner.scope("receive", "sell").and("regions", List.of("DE")));
        importer.holds(wine.all());

        assertSays(address(wine, 0) + "region=US-NY&", "MISMATCH", "Not meant for sale in New York.", "此商品不在纽约");
    }

    @Test
    void peopleCountOnceAndProgramsNotAtAllUntilManyRegionsGiveAWarning() throws IOException {
        Batch wine = BRAND.released(BRAND.product("Rosé"), 1);
        String page =
                ApiClient.VISITOR.send("HEAD", address(wine, 0)).http().uri().toString();
        for (int person = 11; person <= 16; person++) {
            ConsumerDevice.in(person).asks("GET", page);
        }
        assertThat(checks(wine)).isEqualTo(6);
        APPLICATION.clock().move(Duration.ofDays(1));
        APPLICATION.settleAndPublish();

        for (int reload = 0; reload < 10; reload++) {
            ConsumerDevice.in(1).asks("GET", page);
        }
        new ConsumerDevice("127.0.2.1", "WhatsApp/2.23.20.0").asks("GET", page);
        new ConsumerDevice("127.0.2.1", "Mozilla/5.0 (compatible; examplebot/1.0)").asks("GET", page);
        ConsumerDevice.in(3).asks("HEAD", page);
        ConsumerDevice.in(4).asks("GET", page, "Sec-Purpose: prefetch");
        ConsumerDevice.in(5).asks("GET", page + "region=DE-HH");
        assertThat(checks(wine)).isEqualTo(8);
        assertThat(wine.state(0)).isEqualTo("OPEN");

        for (int person = 6; person <= 9; person++) {
            ConsumerDevice.in(person).asks("GET", page + "region=" + (person % 2 == 0 ? "SE-AB" : "DE-BY"));
        }
        assertThat(checks(wine)).isEqualTo(12);
        assertSays(address(wine, 0), "REPEATED", "This code may be a copy.", "此码可能已被复制");
        assertThat(page(address(wine, 0)).text()).doesNotContainPattern("127\\.0\\.[1-9]");
    }

    private static int checks(Batch batch) {
        APPLICATION.deliverEvents();
        return batch.verdict(0).getJsonObject("checks").getInt("count");
    }

    /** Ends where a parameter can follow. */
    private static String address(Batch batch, int index) {
        return "/01/" + batch.gtin() + "/21/" + batch.code(index) + "?";
    }

    private static Document page(String address) {
        return Jsoup.parse(ApiClient.VISITOR
                .with("Accept", "text/html")
                .get(address)
                .expect(200)
                .text());
    }

    private static void assertSays(String address, String state, String english, String chinese) {
        Map.of("en", english, "zh-CN", chinese).forEach((language, sentence) -> {
            Document page = page(address + "lang=" + language);
            assertThat(page.select("[data-testid=verdict]").attr("data-state")).isEqualTo(state);
            assertThat(page.select("[data-testid=headline], [data-testid=advice]")
                            .text())
                    .contains(sentence);
        });
    }
}
