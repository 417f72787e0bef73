package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.ProductDraftService.StaffFields;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProductDraftServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestChannel TEA = TestChannel.of("Tea");
    private static final Map<String, ProductTexts> CHINESE =
            Map.of("zh-CN", new ProductTexts("高山茶", "", List.of("封条")));

    private final ProductService productService = APPLICATION.the(ProductService.class);
    private final ProductDraftService productDraftService = APPLICATION.the(ProductDraftService.class);

    private static Product published() {
        return APPLICATION
                .the(ProductCatalogue.class)
                .find(TEA.brand().id(), TEA.product())
                .orElseThrow();
    }

    private static ProductForm form(String gtin, String name) {
        return new ProductForm(gtin, name, "Green", Map.of(), List.of(), List.of("Seal"), List.of());
    }

    @Test
    void aDraftChangesNothingThatIsPublishedAndCanBeThrownAway() {
        Product before = published();
        TEA.asBrand(() -> productService.keepAsDraft(form(before.gtin(), "Drafted tea"), CHINESE));

        assertThat(published().sheetHash()).isEqualTo(before.sheetHash());
        assertThat(TEA.asBrand(() -> productDraftService.find(before.gtin())).map(ProductData::translations))
                .contains(CHINESE);
        assertThat(TEA.asBrand(() -> {
                    productDraftService.discard(before.gtin());
                    return productDraftService.find(before.gtin());
                }))
                .isEmpty();
        assertThat(TEA.asBrand(
                        () -> productService.keepAsDraft(form(productService.firstGtin(), "An example"), Map.of())))
                .isInstanceOf(ProductService.Described.class);
    }

    @Test
    void aTranslationOutlivesChangesThatDoNotNameItAndLeavesNoByteWhenItIsRemoved() {
        ProductForm form = form(published().gtin(), "Mountain tea");
        TEA.asBrand(() -> productService.take(form, CHINESE));
        TEA.asBrand(() -> productService.take(form));
        TEA.asBrand(() -> productService.take("gtin,name\n" + form.gtin() + ",High tea\n"));

        assertThat(published().sheet().words(Texts.in(Language.CHINESE)))
                .isEqualTo(new ProductTexts("高山茶", "Green", List.of("封条")));
        assertThat(published().sheet().words(Texts.in(Language.ENGLISH)))
                .isEqualTo(new ProductTexts("High tea", "Green", List.of("Seal")));
        assertThat(TEA.asBrand(() ->
                        productService.take(form, Map.of("en", new ProductTexts("x".repeat(201), "", List.of())))))
                .isInstanceOf(ProductService.Faulty.class);

        TEA.asBrand(() -> productService.take(form, Map.of("zh-CN", ProductTexts.NONE)));
        assertThat(published().sheetText().replaceFirst("\"salt\":\"[0-9a-f]{32}\",", ""))
                .isEqualTo(
                        "{\"attributes\":{},\"description\":\"Green\",\"name\":\"Mountain tea\",\"signs\":[\"Seal\"]}");
        APPLICATION.settle();
    }

    @Test
    void aDraftKeepsItsSkuAndUnitApartFromTheProducts() {
        String gtin = published().gtin();
        TEA.asBrand(() -> productService.setSku(gtin, "TEA-1"));
        TEA.asBrand(() -> productService.keepAsDraft(form(gtin, "Drafted tea"), Map.of()));
        StaffFields published = new StaffFields("TEA-1", "盒");
        assertThat(TEA.asBrand(() -> productDraftService.staffFields(gtin, published)))
                .isEqualTo(published);

        StaffFields drafted = new StaffFields("茶-2", "罐");
        assertThat(TEA.asBrand(() -> {
                    productDraftService.setStaffFields(gtin, drafted);
                    return productDraftService.staffFields(gtin, published);
                }))
                .isEqualTo(drafted);
        assertThat(published().unit()).isEmpty();
        assertThat(published().sku()).isEqualTo("TEA-1");
    }
}
