package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.PublicKey;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A till, written from docs/spec/recall-list.md, stops exactly the recalled items. */
class RecallListsIT {
    private static final TestBrand BRAND = TestBrand.licensed("Recalling", 200_000, Duration.ofDays(365));
    private static final ApiClient SHOP = BRAND.newPartner("Shop").distributor;
    private static final String WINE = BRAND.product("Wine");
    private static final String FILTER = "recall-lists/" + BRAND.party + "/filter";

    private static void recall(Body goods) {
        BRAND.approved("recalls", goods.and("reason", "Glass").and("remedy", "Return it"));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> stopped(Batch batch) {
        JsonObject signed = SHOP.list("recall-lists").getFirst();
        assertThat(PublicKey.ofBase64(signed.getString("key"))
                        .orElseThrow()
                        .verifies(
                                utf8("jitrace/v1/recall-list\n" + signed.getString("list")),
                                Base64.getDecoder().decode(signed.getString("signature"))))
                .isTrue();
        CanonicalJson list = CanonicalJson.parse(utf8(signed.getString("list")));
        CanonicalJson filter = (CanonicalJson) list.get("filter").orElseThrow();
        byte[] bytes = SHOP.get(FILTER).expect(200).http().body();
        assertThat(Hash.over(bytes).hex()).isEqualTo(filter.text("sha256"));
        Set<Long> values = values(BitSet.valueOf(bytes), filter.whole("count"));
        return batch.codes().stream()
                .filter(code -> list.texts("batches").contains(code.substring(0, 5))
                        || values.contains(new BigInteger(
                                        Hash.over(utf8("jitrace/v1/recalled\n" + code))
                                                .hex(),
                                        16)
                                .shiftRight(256 - (int) filter.whole("bits"))
                                .longValue()))
                .toList();
    }

    private static Set<Long> values(BitSet bits, long count) {
        Set<Long> values = new HashSet<>();
        long value = 0;
        int at = 0;
        for (long read = 0; read < count; read++) {
            long gap = 0;
            while (bits.get(at++)) {
                gap++;
            }
            for (int bit = 0; bit < 24; bit++) {
                gap = gap * 2 + (bits.get(at++) ? 1 : 0);
            }
            value += gap;
            values.add(value);
        }
        return values;
    }

    @Test
    void recallsOfItemsLotsUnitsAndProductsShowAtOnceAndSoDoesALifting() {
        Batch wine = BRAND.issued(BRAND.product("Rosé"), 10);
        BRAND.admin.record("releases", wine.items(2, 3).and("lot", "L1"));
        BRAND.admin.record("releases", wine.items(4, 9));
        String unit = BRAND.admin.record("packings", wine.items(4, 5)).getString("unit");
        assertThat(stopped(wine)).isEmpty();
        recall(wine.items(1, 1));
        recall(Body.of("lot", "L1"));
        recall(Body.of("unit", unit));
        assertThat(stopped(wine)).isEqualTo(wine.codes().subList(1, 6));
        BRAND.approved("recalls/lifts", wine.items(1, 1));
        assertThat(stopped(wine)).isEqualTo(wine.codes().subList(2, 6));
        recall(Body.of("product", wine.product()));
        assertThat(stopped(wine)).isEqualTo(wine.codes());
        assertThat(SHOP.get("recall-lists").text()).contains(wine.ref());
    }

    @Test
    void heldAndStolenItemsAreListedAtOnceAndUntilTheyAreFree() {
        Batch wine = BRAND.released(BRAND.product("Cider"), 6);
        assertThat(stopped(wine)).isEmpty();

        String hold = BRAND.user
                .post("holds", wine.items(4, 99).and("reason", "Glass"))
                .object()
                .getString("hold");
        assertThat(stopped(wine)).isEqualTo(wine.codes().subList(4, 6));
        BRAND.user
                .post(
                        "goods-marks",
                        Body.of("mark", "STOLEN").and("by", "CODES").and("goods", List.of(wine.code(1))))
                .expect(200);
        BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);

        assertThat(stopped(wine)).containsExactly(wine.code(1));
    }

    @Test
    void onlyTheBrandAndItsPartnersGetItsList() {
        BRAND.clerk.get(FILTER).expect(200);
        TestBrand.shared().admin.get(FILTER).expect(404);
        assertThat(TestBrand.shared().admin.get("recall-lists").expect(200).text())
                .doesNotContain(BRAND.party);
    }

    @Test
    @Tag("benchmark")
    @Tag("always")
    void aRecalledItemTakesFewerBitsThanCouldTellItsCode() {
        int count = TestSize.of("recall-list.items", 100_000, 2_000);
        Batch wine = BRAND.issued(WINE, count + 100);
        recall(wine.items(0, count - 1));
        long begun = System.nanoTime();
        int bytes = SHOP.get(FILTER).expect(200).http().body().length;
        System.out.printf(
                "recall list: %d items in %d bytes, made in %.1f s%n", count, bytes, (System.nanoTime() - begun) / 1e9);
        if (TestSize.isFull()) {
            ReferenceWork.atMost("the recall list", (System.nanoTime() - begun) / 1e6, 8);
        }
        assertThat(bytes * 8).isLessThan(count * 27);
        assertThat(stopped(wine)).isEqualTo(wine.codes().subList(0, count));
    }

    @Test
    void adoptedSerialsAreStoppedAsTheyArePrinted() {
        String gtin = BRAND.gtin("Cider");
        Batch cider = BRAND.adopted(gtin, Body.EMPTY, List.of("(01)" + gtin + "(21)a-1", "(01)" + gtin + "(21)A-1"));
        recall(cider.items(1, 1));
        assertThat(stopped(cider)).containsExactly(cider.code(1));

        recall(Body.of("product", cider.product()));
        assertThat(stopped(cider)).isEqualTo(cider.codes());
    }
}
