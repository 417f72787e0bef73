package com.jitrace.app.web.rest.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import org.junit.jupiter.api.Test;

class ProductUnitIT {
    private static final TestBrand BRAND = TestBrand.fresh("Counted");

    private static JsonObject stored(String gtin) {
        return BRAND.user.list("products").stream()
                .filter(product -> product.getString("gtin").equals(gtin))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aUnitIsSetKeptAndRemovedWithoutANewVersion() {
        String gtin = BRAND.organisation.gtin(71);
        BRAND.user.post("products", Body.of("gtin", gtin).and("name", "Baijiu")).expect(202);
        String hash = stored(gtin).getString("sheetHash");

        BRAND.user.post("products", Body.of("gtin", gtin).and("unit", " 瓶")).expect(200);
        BRAND.user.post("products", Body.of("gtin", gtin).and("sku", "B-1")).expect(200);
        assertThat(BRAND.user
                        .post("products", Body.of("gtin", gtin).and("unit", "{0}"))
                        .faults())
                .containsExactly("product.unit-bad");
        assertThat(stored(gtin).getString("unit")).isEqualTo("瓶");
        assertThat(stored(gtin).getString("sheetHash")).isEqualTo(hash);

        BRAND.user.post("products", Body.of("gtin", gtin).and("unit", "")).expect(200);
        assertThat(stored(gtin)).doesNotContainKey("unit");
    }

    @Test
    void aFileSetsTheUnitAndAnEmptyOrForeignCellKeepsIt() {
        String gtin = BRAND.organisation.gtin(72);
        BRAND.user.csv("products", "商品条码,名称,单位", gtin + ",黄酒,坛").expect(202);
        BRAND.user.csv("products", "gtin,name,unit", gtin + ",黄酒,").expect(200);

        assertThat(BRAND.user
                        .csv("products", "gtin,name,unit", gtin + ",黄酒,PCS")
                        .expect(200)
                        .text())
                .contains("Some units are left out");
        assertThat(stored(gtin).getString("unit")).isEqualTo("坛");
    }
}
