package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search finds things by what people know of them. */
class SearchByKnownNamesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Pump works");
    private static final String PUMP = BRAND.product("Centrifugal pump stainless 230 V");
    private static final Batch PUMPS = BRAND.issued(PUMP, 2);
    private static final TestPartner FORGE = BRAND.newPartner("Northern steel forge");

    @BeforeAll
    static void describeAndRelease() {
        BRAND.product("Centrifugal fan");
        BRAND.admin
                .post("products", Body.of("gtin", PUMPS.gtin()).and("sku", "KP-4711"))
                .expect(200);
        BRAND.user.record("releases", PUMPS.all().and("lot", "W27-03"));
    }

    private static List<String> found(ApiClient reader, String text) {
        return reader.list("search?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8)).stream()
                .map(hit -> hit.getString("kind") + " " + hit.getString("title"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stainless centrifugal",
                "230　PUMP",
                "kp-4711",
                "pump 4711",
                "GTIN",
                "(01)GTIN",
                "]C101GTIN",
                "https://example.com/01/GTIN?17=301231"
            })
    void aProductIsFoundByItsWordsItsSkuAndItsBarcode(String text) {
        assertThat(found(BRAND.user, text.replace("GTIN", PUMPS.gtin())))
                .containsExactly("PRODUCT Centrifugal pump stainless 230 V");
    }

    @Test
    void eachWordMustOccurAndAShortNumberIsNoPartOfAGtin() {
        assertThat(found(BRAND.user, "stainless fan")).isEmpty();
        assertThat(found(BRAND.user, "stainless 30")).isEmpty();
        assertThat(found(BRAND.user, "pump " + PUMPS.gtin().substring(1, 4))).isEmpty();
    }

    @Test
    void aLotIsFoundWithItsProductAndByTheScanOfItsLabel() {
        assertThat(found(BRAND.user, "pump w27-03")).containsExactly("LOT W27-03");
        assertThat(found(BRAND.user, "fan w27-03")).isEmpty();
        assertThat(found(BRAND.user, "(01)" + PUMPS.gtin() + "(10)W27-03")).startsWith("LOT W27-03");
    }

    @Test
    void aPartnerIsFoundByItsWords() {
        assertThat(found(BRAND.user, "forge northern"))
                .singleElement()
                .asString()
                .startsWith("PARTNER Northern");
    }

    @Test
    void aPartIsFoundByItsMakersSerialAndItsHeat() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        foundry.send("serial,lot,heat,wall", "WX0001,C1,H8801,12", "WX0002,C2,H8801,12")
                .expect(200);
        TestApplication.running().settleAndPublish();

        assertThat(BRAND.user.list("search?q=wx0002"))
                .singleElement()
                .matches(hit -> hit.getString("kind").equals("ITEM")
                        && hit.getString("id").endsWith("/1"));
        assertThat(found(BRAND.user, "H8801")).containsExactly("LOT C1", "LOT C2", "LOT H8801");
        assertThat(found(BRAND.user, "h8801 casting")).contains("LOT H8801");
        assertThat(found(FORGE.supplier, "WX0002")).isEmpty();
    }
}
