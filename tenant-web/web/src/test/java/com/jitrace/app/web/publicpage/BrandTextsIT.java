package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.BrandText;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A brand's own texts on its items' pages and labels, in any language. */
class BrandTextsIT {
    private static final TestBrand BRAND = TestBrand.fresh("Polyglot");
    private static final String MARKUP = "<i>\"{0}";
    private static final Body WINE =
            Body.of("wine.kind", "red").and("wine.alcohol", "13").and("wine.volume", "750");

    private final Batch goods = BRAND.issued(BRAND.product("Red"), 3);
    private final Body product = Body.of("gtin", goods.gtin());
    private final String item = "/c/" + goods.code(0);

    @Test
    void eachBlockShowsTextAsTextInTheBrandsOrderUntilThereIsAWarning() {
        Body link = Body.of("type", "pip")
                .and("language", "en")
                .and("title", "link" + MARKUP)
                .and("address", "https://brand.example/");
        BRAND.admin.record(
                "products",
                product.and("name", "name" + MARKUP)
                        .and("description", "story" + MARKUP)
                        .and("signs", List.of("sign" + MARKUP))
                        .and("vendors", List.of(Body.of("name", "shop" + MARKUP).in("FR")))
                        .and("links", List.of(link)));
        BRAND.admin.record("releases", goods.all());
        try (TestApplication.Request request = TestApplication.running().request()) {
            request.signIn(BRAND.organisation.person(Role.BRAND_ADMIN));
            BrandPresentationService brandPresentationService =
                    TestApplication.running().the(BrandPresentationService.class);
            brandPresentationService.keep(BrandAppearance.PLAIN.with("#00aa00", "#00bb00", "LINKS"));
            brandPresentationService.keep(Map.of("en", new BrandText("hello" + MARKUP, "care" + MARKUP, "")));
        }

        assertThat(read(item, "en"))
                .containsSubsequence(
                        "#00aa00",
                        "#00bb00",
                        "name&lt;i",
                        "1 sign to look for",
                        "link&lt;i",
                        "story&lt;i",
                        "hello&lt;i",
                        "care&lt;i",
                        "sign&lt;i",
                        "shop&lt;i")
                .doesNotContain("<i>", "photo");

        BRAND.approved("recalls", goods.all().and("reason", "why" + MARKUP).and("remedy", "Return it"));
        assertThat(read(item, "en"))
                .containsSubsequence("name&lt;i", "verdict red", "why&lt;i", "care&lt;i")
                .doesNotContain("<i>", "#00aa00", "#00bb00", "link&lt;i", "hello&lt;i");
    }

    @Test
    void productsRecallsAndLabelsReachReadersOfLanguagesThatThePageLacks() {
        BRAND.admin.record(
                "products",
                product.and("translations", List.of(Body.of("language", "fr").and("name", "Rouge"))));
        assertThat(BRAND.admin
                        .csv(
                                "translations/imports",
                                "language,gtin,name",
                                "Dutsch," + goods.gtin() + ",Rood",
                                "nl,1,Rood")
                        .faults())
                .containsExactly("translation.language-bad", "translation.no-product");
        BRAND.admin
                .csv(
                        "translations/imports",
                        "language,gtin,name,signs,original,translation",
                        "nl," + goods.gtin() + ",Rood,,,",
                        "fr," + goods.gtin() + ",,Sceau|Liège,,",
                        "nl,,,,Glass,Glasscherven",
                        "nl,,,,Bring it back,Breng terug")
                .expect(200);
        BRAND.admin.record("releases", goods.all());
        BRAND.approved(
                "recalls",
                goods.all()
                        .and("reason", "Glass")
                        .and("remedy", "Bring it back")
                        .and(
                                "translations",
                                List.of(Body.of("language", "fr")
                                        .and("reason", "Verre")
                                        .and("remedy", "Rapportez-le"))));

        assertThat(read(item, "fr-CA")).contains("Rouge", "<bdi>Liège", "Rappel de produit", "Verre. Rapportez-le");
        assertThat(read(item + "?lang=en", "nl-BE, en;q=0.5"))
                .contains("Rood", "Recalled: stop", "Glasscherven. Breng terug");
        assertThat(read(item, "ar")).contains("dir=\"rtl\"", "Glass. Bring it back");
        JsonObject design = BRAND.admin
                .post("label-designs", Body.of("name", "Korea").and("language", "ko"))
                .expect(200)
                .object();
        assertThat(design.getString("english") + design.getString("chinese"))
                .isEqualTo(Texts.in(new Language("ko")).say("labels.call"));
        assertThat(BRAND.admin
                        .post("label-designs", Body.of("name", "Thai").and("language", "th"))
                        .faults())
                .containsExactly("labels.language-bad");
        assertThat(read("/static/language.properties", "de"))
                .contains("page.language=Sprache")
                .doesNotContain("nav.brand");
    }

    @Test
    void aVintageKeepsItsLabelAndItsCorrections() {
        String label = "/label/" + goods.gtin();
        bottle(0, WINE.and("wine.vintage", "2025").and("wine.ingredients", "grapes, egg"));
        assertThat(read(label, "en")).contains("EGG");
        bottle(1, WINE.and("wine.vintage", "2025").and("wine.ingredients", "grapes, egg, milk, oak"));
        assertThat(read(item, "en")).containsSubsequence("Changed by the brand since", "milk");
        bottle(2, WINE.and("wine.vintage", "2026").and("wine.ingredients", "grapes"));
        BRAND.admin
                .post(
                        "translations",
                        Body.of("original", "oak").and("language", "de").and("translation", "Eiche"))
                .expect(204);
        BRAND.admin
                .post(
                        "translations",
                        Body.of("original", "egg").and("language", "de").and("translation", "nichts"))
                .expect(204);

        assertThat(read(label + "?vintage=2025", "de")).contains("EI, MILCH, Eiche");
        assertThat(read(label + "?lot=L0", "en")).contains("EGG, MILK");
        assertThat(read(label + "?lot=L2", "en")).contains("grapes").doesNotContain("EGG");
        assertThat(read(label, "en")).contains("?vintage=2025", "?vintage=2026").doesNotContain("grapes");
        assertThat(read(label + "?vintage=1999", "en"))
                .contains("We have no label for that")
                .doesNotContain("grapes");
    }

    @Test
    void aBottleFromBeforeItsLabelWasWrittenDoesNotMoveOnToTheNextVintage() {
        BRAND.admin.record("releases", goods.items(0, 0));
        bottle(1, WINE.and("wine.vintage", "2025").and("wine.ingredients", "grapes, egg"));
        bottle(2, WINE.and("wine.vintage", "2026").and("wine.ingredients", "grapes"));

        assertThat(read(item, "en")).contains("EGG", "?vintage=2025").doesNotContain("?vintage=2026");
    }

    @Test
    void withoutAVintageEachLotKeepsItsRecipe() {
        bottle(0, WINE.and("wine.ingredients", "grapes, egg"));
        bottle(1, WINE.and("wine.ingredients", "grapes"));

        assertThat(read("/label/" + goods.gtin() + "?lot=L0", "en")).contains("EGG");
        assertThat(read("/label/" + goods.gtin() + "?lot=L1", "en"))
                .contains("grapes")
                .doesNotContain("EGG");
    }

    private void bottle(int index, Body attributes) {
        BRAND.admin.post("packs/wine", Body.of("enabled", true));
        TestApplication.running().clock().move(Duration.ofMinutes(1));
        BRAND.admin.record("products", product.and("attributes", attributes));
        BRAND.admin.record("releases", goods.items(index, index).and("lot", "L" + index));
    }

    private static String read(String page, String languages) {
        return ApiClient.VISITOR
                .with("Accept-Language", languages)
                .get(page)
                .expect(200)
                .text();
    }
}
