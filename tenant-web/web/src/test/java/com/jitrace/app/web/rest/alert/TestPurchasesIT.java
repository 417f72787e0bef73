package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a test purchase says about a case's number and about its online seller. */
@Tag("deep-rest")
class TestPurchasesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Distiller");
    private static final String PRODUCT = BRAND.product("Baijiu");

    @ParameterizedTest
    @ValueSource(strings = {"X2701060001", "(00)106141411234567897"})
    void theNumberOfACaseLeadsToItsDealerAndShipment(String number) {
        TestPartner dealer = dealer("Case dealer " + number.length());
        Batch bottles = BRAND.released(PRODUCT, 6);
        String unit = BRAND.admin
                .record("packings", bottles.all().and("sscc", number))
                .getString("unit");
        dealer.expects(Body.of("unit", unit));

        JsonObject scan = BRAND.user
                .post("visits/scans", Body.of("code", number).in("广东省深圳市"))
                .expect(200)
                .object();
        JsonObject alert = purchase(Body.of("seller", "华强烟酒")
                .and("codes", List.of(number, bottles.code(1)))
                .in("广东省深圳市"));

        assertThat(scan.getString("sign")).isEqualTo("OUTSIDE");
        assertThat(scan.getString("shipment")).contains(dealer.organisation.name());
        assertThat(alert.getString("partner")).isEqualTo(dealer.party);
        assertThat(alert.getInt("items")).isEqualTo(6);
        assertThat(reasons(alert)).contains("Outside its territory: 6").noneMatch(text -> text.contains("Not one of"));
        assertThat(BRAND.user.get("alerts/" + alert.getInt("id") + "/items").text())
                .contains(number.replace("(00)", ""));

        dealer.distributor.record("receipts", Body.of("unit", unit).in("CN-GD"));
        dealer.distributor.record("sales", bottles.all().in("CN-GD"));
        assertThat(BRAND.user
                        .post("visits/scans", Body.of("code", number))
                        .object()
                        .getString("sign"))
                .as("an emptied case")
                .isEqualTo("SOLD");
        assertThat(TestBrand.shared()
                        .user
                        .post("visits/scans", Body.of("code", number))
                        .object()
                        .getString("shipment"))
                .doesNotContain(dealer.organisation.name());
    }

    @Test
    void itSaysWhetherTheOnlineSellerIsAuthorised() {
        TestPartner dealer = dealer("Web dealer");
        BRAND.admin
                .post("sites", onlineShop("官方旗舰店", "https://www.baijiu.example/"))
                .expect(200);
        BRAND.admin
                .post(
                        "sites",
                        onlineShop("潮汕名酒专营店", "https://mall.example/shop/chaoshan")
                                .and("partner", dealer.party))
                .expect(200);

        assertThat(aboutSeller("baijiu.example/item/7?spm=1"))
                .containsExactly("The seller is your authorised online shop 官方旗舰店");
        assertThat(Stream.of("https://m.mall.example/shop/chaoshan/item/1", "潮汕名酒专营店")
                        .map(TestPurchasesIT::aboutSeller))
                .containsOnly(List.of("The seller is your authorised online shop 潮汕名酒专营店"));
        assertThat(Stream.of("https://mall.example/shop/chaoshan2", "https://baijiu.example.other.example/", "老王酒铺")
                        .map(TestPurchasesIT::aboutSeller))
                .allSatisfy(
                        said -> assertThat(said).singleElement().asString().startsWith("The seller is none of your"));

        dealer.revokeAll();

        assertThat(aboutSeller("潮汕名酒专营店")).singleElement().asString().contains("is not authorised");
    }

    private static Body onlineShop(String name, String link) {
        return Body.of("name", name)
                .and("kind", "ONLINE_SHOP")
                .and("link", link)
                .in("CN-GD");
    }

    private static TestPartner dealer(String name) {
        TestPartner dealer = BRAND.newPartner(name);
        dealer.authorise(TestPartner.scope("receive", "sell", "unpack")
                .and("regions", List.of("CN-GD"))
                .and("territory", List.of("汕头市")));
        return dealer;
    }

    private static List<String> aboutSeller(String seller) {
        return reasons(purchase(Body.of("seller", seller).and("codes", List.of()))).stream()
                .filter(text -> text.startsWith("The seller"))
                .toList();
    }

    private static JsonObject purchase(Body visit) {
        return BRAND.user.read("alerts/"
                + BRAND.user
                        .post("visits", visit.and("bought", true))
                        .expect(201)
                        .object()
                        .getInt("alert"));
    }

    private static List<String> reasons(JsonObject alert) {
        return Reply.rows(alert, "reasons").stream()
                .map(reason -> reason.getString("text"))
                .toList();
    }
}
