package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProductServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation WINERY = TestOrganisation.brand(APPLICATION, "Winery");
    private final ProductService productService = APPLICATION.the(ProductService.class);

    @Test
    void whatAFileHasNoColumnForOrLeavesEmptyStays() {
        String gtin = WINERY.gtin(4_000);
        take("gtin,name,description\n" + gtin + ",Riesling,Dry\n");
        take("gtin,name\n" + gtin + ",Riesling 2026\n");
        assertThat(stored(gtin).name()).isEqualTo("Riesling 2026");
        assertThat(stored(gtin).description()).isEqualTo("Dry");
        take("GTIN,Name,Description\n" + gtin + ",Riesling 2026,\n");
        assertThat(stored(gtin).description())
                .as("an empty column says nothing")
                .isEqualTo("Dry");
        take("gtin,name,description\n" + gtin + ",Riesling 2026,\n" + WINERY.gtin(4_001) + ",Kerner,Sweet\n");
        assertThat(stored(gtin).description()).isEqualTo("Dry");
    }

    @Test
    void aFormThatWasNotOpenedForAProductIsToldWhoseGtinItHas() {
        String gtin = WINERY.gtin(4_002);
        take("gtin,name\n" + gtin + ",Silvaner\n");

        assertThat(other(gtin.substring(1), "")).as("a new product").contains("Silvaner");
        assertThat(other(gtin, WINERY.gtin(4_003)))
                .as("a draft with a changed GTIN")
                .contains("Silvaner");
        assertThat(other(gtin.substring(1), gtin)).as("its own form").isEmpty();
        assertThat(other(WINERY.gtin(4_003), "")).isEmpty();
    }

    private Optional<String> other(String typed, String openedFor) {
        return WINERY.as(Role.BRAND_USER, () -> productService.otherWithGtin(typed, openedFor))
                .map(Product::name);
    }

    @Test
    void attributesWithoutAColumnStayToo() {
        ProductData stored = ProductData.of("Riesling", "Dry", Map.of("wine.vintage", "2025", "wine.x", "1"));
        ProductData read = ProductData.of("Riesling", "", Map.of("wine.x", "2"));
        assertThat(read.withTheRestOf(stored).attributes()).isEqualTo(Map.of("wine.vintage", "2025", "wine.x", "2"));
    }

    private void take(String csv) {
        assertThat(WINERY.as(Role.BRAND_ADMIN, () -> productService.take(csv)))
                .isInstanceOf(ProductService.Described.class);
        APPLICATION.settle();
    }

    private static ProductData stored(String gtin) {
        return APPLICATION.the(ProductCatalogue.class).all(WINERY.id()).stream()
                .filter(product -> product.gtin().equals(gtin))
                .findFirst()
                .orElseThrow()
                .sheet();
    }
}
