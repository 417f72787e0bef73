package com.jitrace.app.insight.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class SearchQueriesTest {
    private static final SearchQueries SEARCHING = TestApplication.running().the(SearchQueries.class);
    private static final TestChannel WINE = TestChannel.of("Clos du Modèle 贺兰");

    private static List<String> found(String text) {
        return WINE.asBrand(() -> SEARCHING.find(text)).stream()
                .map(hit -> hit.kind() + " " + hit.id())
                .toList();
    }

    private static String mistyped(String code) {
        return code.substring(0, 9) + (code.charAt(9) == 'A' ? 'B' : 'A') + code.substring(10);
    }

    @Test
    void anItemIsFoundByEveryFormOfItsCodeAndByItsNumber() {
        String code = WINE.code(11);
        String gtin = WINE.brand().gtin(1);
        for (String form : List.of(
                code,
                new Code(code).inFives().toLowerCase(Locale.ROOT),
                "https://any.example/x/01/" + gtin + "/21/" + code + "?a=b",
                "(01)" + gtin + "(21)" + code,
                "]d201" + gtin + "21" + code)) {
            assertThat(found(form)).as(form).containsExactly("ITEM " + code);
        }
        assertThat(found(mistyped(code))).startsWith("NEAR " + code);
        assertThat(found(WINE.ref() + " 12"))
                .startsWith("ITEM " + WINE.ref() + "/11")
                .isEqualTo(found(WINE.ref() + "/11"));
    }

    @Test
    void halfACodeGivesItsOrderAndNoCode() {
        assertThat(found(WINE.code(11).substring(0, 12))).containsExactly("ORDER " + WINE.ref());
    }

    @Test
    void halfAWordFindsProductsPartnersAndLots() {
        assertThat(found("du mode"))
                .containsExactly("PRODUCT " + WINE.product())
                .isEqualTo(found("贺兰"));
        assertThat(found("merch")).containsExactly("PARTNER " + WINE.shop().party(WINE.brand()));
        assertThat(found("l-22")).isNotEmpty().allMatch(hit -> hit.startsWith("LOT "));
        assertThat(found("%_")).isEmpty();
    }

    @Test
    void aShopFindsOnlyWhatWasSentToIt() {
        List<String> texts = List.of("du mode", WINE.ref(), WINE.ref() + " 3", mistyped(WINE.code(2)));
        assertThat(texts)
                .isNotEmpty()
                .allMatch(text -> WINE.asShop(() -> SEARCHING.find(text)).isEmpty());
        WINE.ship(WINE.items(2, 2));
        assertThat(texts)
                .noneMatch(text -> WINE.asShop(() -> SEARCHING.find(text)).isEmpty());
    }
}
