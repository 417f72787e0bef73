package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.ProductDrafts.StaffFields;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProductDraftsTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestChannel TEA = TestChannel.of("Tea");
    private static final Map<String, Translation> CHINESE = Map.of("zh-CN", new Translation("高山茶", "", List.of("封条")));

    private final DescribingProducts describing = APPLICATION.the(DescribingProducts.class);
    private final ProductDrafts drafts = APPLICATION.the(ProductDrafts.class);

    private static Product published() {
        return APPLICATION
                .the(Catalogue.class)
                .find(TEA.brand().id(), TEA.product())
                .orElseThrow();
    }

    private static ProductForm form(String gtin, String name) {
        return new ProductForm(gtin, name, "Green", Map.of(), List.of(), List.of("Seal"), List.of());
    }

    @Test
    void aDraftChangesNothingThatIsPublishedAndCanBeThrownAway() {
        Product before = published();
        TEA.asBrand(() -> describing.keepAsDraft(form(before.gtin(), "Drafted tea"), CHINESE));

        assertThat(published().sheetHash()).isEqualTo(before.sheetHash());
        assertThat(TEA.asBrand(() -> drafts.find(before.gtin())).map(ProductData::translations))
                .contains(CHINESE);
        assertThat(TEA.asBrand(() -> {
                    drafts.discard(before.gtin());
                    return drafts.find(before.gtin());
                }))
                .isEmpty();
        assertThat(TEA.asBrand(() -> describing.keepAsDraft(form(describing.firstGtin(), "An example"), Map.of())))
                .isInstanceOf(DescribingProducts.Described.class);
    }

    @Test
    void aTranslationOutlivesChangesThatDoNotNameItAndLeavesNoByteWhenItIsRemoved() {
        ProductForm form = form(published().gtin(), "Mountain tea");
        TEA.asBrand(() -> describing.take(form, CHINESE));
        TEA.asBrand(() -> describing.take(form));
        TEA.asBrand(() -> describing.take("gtin,name\n" + form.gtin() + ",High tea\n"));

        assertThat(published().sheet().words(Texts.in(Language.CHINESE)))
                .isEqualTo(new Translation("高山茶", "Green", List.of("封条")));
        assertThat(published().sheet().words(Texts.in(Language.ENGLISH)))
                .isEqualTo(new Translation("High tea", "Green", List.of("Seal")));
        assertThat(TEA.asBrand(() ->
                        describing.take(form, Map.of("en", new Translation("x".repeat(201), "", List.of())))))
                .isInstanceOf(DescribingProducts.Faulty.class);

        TEA.asBrand(() -> describing.take(form, Map.of("zh-CN", Translation.NONE)));
        assertThat(published().sheetText())
                .isEqualTo(
                        "{\"attributes\":{},\"description\":\"Green\",\"name\":\"Mountain tea\",\"signs\":[\"Seal\"]}");
        APPLICATION.settle();
    }

    @Test
    void aDraftKeepsItsSkuAndUnitApartFromTheProducts() {
        String gtin = published().gtin();
        TEA.asBrand(() -> describing.setSku(gtin, "TEA-1"));
        TEA.asBrand(() -> describing.keepAsDraft(form(gtin, "Drafted tea"), Map.of()));
        StaffFields published = new StaffFields("TEA-1", "盒");
        assertThat(TEA.asBrand(() -> drafts.staffFields(gtin, published))).isEqualTo(published);

        StaffFields drafted = new StaffFields("茶-2", "罐");
        assertThat(TEA.asBrand(() -> {
                    drafts.setStaffFields(gtin, drafted);
                    return drafts.staffFields(gtin, published);
                }))
                .isEqualTo(drafted);
        assertThat(published().unit()).isEmpty();
        assertThat(published().sku()).isEqualTo("TEA-1");
    }
}
