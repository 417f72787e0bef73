package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the console shows as numbers, search results and lists, as a program gets it. */
class NumbersAndSearchIT {
    private static final TestBrand BRAND = TestBrand.shared();

    @Test
    void numbersAndGoodsFollowASale() {
        String product = BRAND.product("Counted tea");
        Batch batch = BRAND.released(product, 10);
        TestPartner shop = BRAND.partner();
        shop.holds(batch.items(0, 3));
        shop.distributor.record("sales", batch.items(0, 0).in(TestPartner.REGION));

        assertThat(BRAND.user.list("numbers?by=product&product=" + product))
                .extracting(row -> row.getString("key"), row -> row.getInt("stock"), row -> row.getInt("sold"))
                .containsExactly(tuple(product, 9, 1));
        assertThat(BRAND.user.list("goods?stage=sold&place=de&product=" + product))
                .extracting(row -> row.getString("batch"), row -> row.getInt("items"))
                .containsExactly(tuple(batch.ref(), 1));
        assertThat(shop.distributor.list("goods?holder=me&q=" + batch.ref()))
                .extracting(row -> row.getInt("items"))
                .containsExactly(3);
        assertThat(BRAND.user.list("goods?page=2&product=" + product)).isEmpty();
    }

    @Test
    void theSearchFindsOnlyWhatTheCallerMaySee() {
        String product = BRAND.product("Smoked oolong");

        assertThat(BRAND.user.list("search?q=smoked+oolong"))
                .extracting(hit -> hit.getString("kind"), hit -> hit.getString("id"))
                .containsExactly(tuple("PRODUCT", product));
        assertThat(BRAND.partner().distributor.list("search?q=smoked+oolong")).isEmpty();
    }

    @Test
    void theLinkToTheNextRowsKeepsTheFilter() {
        String product = BRAND.product("Paged tea");
        Batch older = BRAND.issued(product, 1);
        Batch newer = BRAND.issued(product, 1);
        BRAND.issued(BRAND.product("Other tea"), 1);

        Reply first = BRAND.user.get("batches?limit=1&product=" + product);
        Reply second = BRAND.user.get(first.header("Link").replaceAll("<(.*)>; rel=\"next\"", "$1"));

        assertThat(List.of(first.rows().getFirst(), second.rows().getFirst()))
                .extracting(row -> row.getString("ref"))
                .containsExactlyInAnyOrder(older.ref(), newer.ref());
        assertThat(BRAND.user.list("products?gtin=" + older.gtin()))
                .extracting(row -> row.getString("id"))
                .containsExactly(product);
    }

    @Test
    void holdsAreReadInParts() {
        TestBrand brand = TestBrand.fresh("Holds in parts");
        Batch batch = brand.issued(brand.product("Held tea"), 3);
        List<String> placed = IntStream.range(0, 3)
                .mapToObj(item -> brand.user
                        .post("holds", batch.items(item, item).and("reason", "Smell"))
                        .expect(200)
                        .object()
                        .getString("hold"))
                .toList();

        Reply first = brand.user.get("holds?limit=2");
        Reply second = brand.user.get(first.header("Link").replaceAll("<(.*)>; rel=\"next\"", "$1"));

        assertThat(first.rows()).hasSize(2);
        assertThat(Stream.concat(first.rows().stream(), second.rows().stream()).map(row -> row.getString("id")))
                .containsExactlyInAnyOrderElementsOf(placed);
    }

    @ParameterizedTest
    @CsvSource({
        "numbers?by=colour,FIELD_FORM",
        "numbers?days=367,FIELD_FORM",
        "goods?stage=lost,FIELD_FORM",
        "goods?page=0,FIELD_FORM",
        "goods?since=1,FILTER",
        "batches?state=SENT,FILTER"
    })
    void aWrongParameterIsRefused(String path, String code) {
        assertThat(BRAND.user.get(path).problem(400)).isEqualTo(code);
    }

    @Test
    void theDescriptionNeedsNoSignIn() {
        for (String path : List.of("/api/v1/openapi.json", "/openapi")) {
            assertThat(ApiClient.VISITOR.read(path)).isEqualTo(ApiDescription.BUILT.json());
        }
    }
}
