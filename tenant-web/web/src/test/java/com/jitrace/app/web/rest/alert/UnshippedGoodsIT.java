package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bottles are released in Yibin and turn up in Ürümqi, although nobody has shipped them. */
class UnshippedGoodsIT {
    private static final String URUMQI = "CN-6501";

    private final TestBrand brand = TestBrand.fresh("Distiller");
    private final Batch bottles = brand.issued(brand.product("Baijiu"), 6);

    @Test
    void theyAreInDoubtFarAwayOnceTheBrandRecordsShipments() {
        brand.admin.record("releases", bottles.all().in("四川省宜宾市"));
        assertThat(verdictNear(URUMQI).getString("state"))
                .as("a brand without any shipment")
                .isEqualTo("MATCH");
        assertThat(signAtShop("新疆乌鲁木齐市")).isEqualTo("FITS");

        String dealer = brand.admin
                .record(
                        "tiers",
                        Body.of("name", "天山酒业").and("preset", "DISTRIBUTOR").and("places", List.of("乌鲁木齐市")))
                .getString("party");
        brand.admin.record("shipments", bottles.items(5, 5).and("to", dealer));

        assertThat(verdictNear(URUMQI).getString("assessment")).isEqualTo("DOUBT");
        assertThat(verdictNear(URUMQI).toString()).contains("place.not-shipped");
        assertThat(verdictNear("CN-5115").getString("state")).isEqualTo("MATCH");
        assertThat(signAtShop("新疆乌鲁木齐市")).isEqualTo("NOT_SHIPPED");
        assertThat(signAtShop("四川省宜宾市")).isEqualTo("FITS");

        Consumers consumers = new Consumers(brand);
        assertThat(consumers.check(bottles, 0, 0, CheckLocation.located(List.of(URUMQI))))
                .map(verdict -> new VerdictWording(verdict, Texts.in(Language.CHINESE)))
                .allMatch(wording -> !wording.warns() && wording.earnsVoucher());
        assertThat(alerts()).containsExactly("WEAK 1件没有发货记录的商品在新疆维吾尔自治区乌鲁木齐市被扫码。");
        consumers.check(bottles, 1, 5, CheckLocation.located(List.of(URUMQI)));
        assertThat(alerts()).containsExactly("MEDIUM 5件没有发货记录的商品在新疆维吾尔自治区乌鲁木齐市被扫码。");
    }

    @Test
    void goodsThatADealerHasReturnedAreInDoubtFarAwayToo() {
        shipToShantou();
        brand.admin.record("partner-returns", bottles.items(0, 0));

        assertThat(verdictNear(URUMQI).toString()).contains("place.not-shipped");
        assertThat(signAtShop("新疆乌鲁木齐市")).isEqualTo("NOT_SHIPPED");
        assertThat(verdictNear("CN-5115").getString("state")).isEqualTo("MATCH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"corrections", "returns"})
    void thePlaceOfASaleThatWasUndoneDoesNotFit(String undoing) {
        shipToShantou();
        int sale = brand.admin
                .record("partner-sales", bottles.items(0, 0).in("新疆乌鲁木齐市"))
                .getJsonArray("submissions")
                .getInt(0);
        brand.admin.record(
                undoing, (undoing.equals("returns") ? bottles.items(0, 0) : Body.of("submission", sale)).in("新疆乌鲁木齐市"));

        assertThat(verdictNear(URUMQI).getString("state")).isEqualTo("MISMATCH");
        assertThat(signAtShop("新疆乌鲁木齐市")).isEqualTo("OUTSIDE");
    }

    private void shipToShantou() {
        brand.admin.record("releases", bottles.all().in("四川省宜宾市"));
        Body dealer = Body.of("name", "潮南酒业").and("preset", "DISTRIBUTOR").and("places", List.of("汕头市"));
        brand.admin.record(
                "shipments",
                bottles.all().and("to", brand.admin.record("tiers", dealer).getString("party")));
    }

    private JsonObject verdictNear(String city) {
        return ApiClient.VISITOR.read("items/" + bottles.gtin() + "/" + bottles.code(0) + "?near=" + city);
    }

    private String signAtShop(String address) {
        return brand.user
                .post("visits/scans", Body.of("code", bottles.code(0)).in(address))
                .expect(200)
                .object()
                .getString("sign");
    }

    private List<String> alerts() {
        TestApplication.running().deliverEvents();
        return brand.user.list("alerts?lang=zh-CN").stream()
                .map(alert -> alert.getString("strength") + " " + alert.getString("what"))
                .toList();
    }
}
