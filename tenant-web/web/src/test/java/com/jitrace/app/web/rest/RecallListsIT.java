package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A till, written from docs/spec/recall-list.md, stops exactly the stopped items. */
class RecallListsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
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
        return stopped(SHOP, batch);
    }

    private static List<String> stoppedAMinuteLater(TestBrand brand, Batch batch) {
        APPLICATION.clock().move(Duration.ofSeconds(61));
        return stopped(brand.clerk, batch);
    }

    private static List<String> stopped(ApiClient till, Batch batch) {
        JsonObject signed = till.list("recall-lists").getFirst();
        assertThat(PublicKey.ofBase64(signed.getString("key"))
                        .orElseThrow()
                        .verifies(
                                utf8("jitrace/v1/recall-list\n" + signed.getString("list")),
                                Base64.getDecoder().decode(signed.getString("signature"))))
                .isTrue();
        CanonicalJson list = CanonicalJson.parse(utf8(signed.getString("list")));
        CanonicalJson filter = (CanonicalJson) list.get("filter").orElseThrow();
        byte[] bytes = till.get("recall-lists/" + list.text("brand") + "/filter")
                .expect(200)
                .http()
                .body();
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
    void itemsAroundAHeldOrRecalledPartAreListedAtAnyDepth() {
        Batch corks = BRAND.released(BRAND.product("Cork"), 3);
        Batch bottles = built("Bottle", corks);
        Batch hampers = built("Hamper", bottles);
        assertThat(stopped(hampers)).isEmpty();

        String hold = BRAND.user
                .post("holds", corks.items(0, 0).and("reason", "Taint"))
                .object()
                .getString("hold");
        recall(corks.items(2, 2));
        assertThat(stopped(hampers)).containsExactly(hampers.code(0), hampers.code(2));
        assertThat(List.of(0, 1, 2))
                .map(item -> hampers.verdict(item).getString("assessment"))
                .containsExactly("WARNING", "CLEAR", "WARNING");

        BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);
        assertThat(stopped(hampers)).containsExactly(hampers.code(2));
    }

    @Test
    void itemsWithMaterialOfARecalledLotAreListed() {
        Batch casks = BRAND.released(BRAND.product("Cask"), 2);
        String glue = BRAND.product("Glue");
        BRAND.admin
                .post("materials", Body.of("product", glue).and("unit", "GRAM"))
                .expect(204);
        Body line = Body.of("part", glue).and("quantity", 35).and("tracing", "LOT");
        BRAND.admin
                .post("assemblies/bills/" + casks.product(), Body.of("lines", List.of(line)))
                .expect(201);
        for (int item : List.of(0, 1)) {
            String lot = "GLUE-" + item;
            BRAND.admin.record(
                    "assemblies/stock",
                    Body.of("flow", "IN").and("product", glue).and("label", lot).and("amount", "1 kg"));
            BRAND.admin.record(
                    "assemblies",
                    Body.of("item", casks.code(item))
                            .and("counted", List.of(Body.of("lot", lot).and("amount", "35"))));
        }

        recall(Body.of("lot", "GLUE-1"));
        assertThat(stopped(casks)).containsExactly(casks.code(1));

        recall(Body.of("product", glue));
        assertThat(stopped(casks)).isEqualTo(casks.codes());
    }

    /** Each item has the part of its number. */
    private static Batch built(String name, Batch parts) {
        Batch items = BRAND.issued(BRAND.product(name), parts.codes().size());
        Body line = Body.of("part", parts.product()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + items.product(), Body.of("lines", List.of(line)))
                .expect(201);
        for (int item = 0; item < items.codes().size(); item++) {
            BRAND.user.record("assemblies", Body.of("item", items.code(item)).and("parts", List.of(parts.code(item))));
            BRAND.admin.post("final-checks", Body.codes(items.code(item)));
        }
        APPLICATION.settleAndPublish();
        return items;
    }

    @Test
    void expiredItemsAreListedOnceTheirLastDayIsOver() {
        TestBrand brand = TestBrand.fresh("Creamery");
        Batch cream = brand.issued(brand.product("Cream"), 3);
        brand.admin.record("releases", cream.items(0, 0).and("lot", "OLD").in("DE-HH"));
        brand.admin.record("releases", cream.items(1, 2).and("lot", "NEW").in("DE-HH"));
        assertThat(stopped(brand.clerk, cream)).isEmpty();

        expire(brand, cream, "OLD", -1);
        expire(brand, cream, "NEW", 1);
        assertThat(stoppedAMinuteLater(brand, cream)).containsExactly(cream.code(0));
        assertThat(cream.state(0)).isEqualTo("MISMATCH");

        expire(brand, cream, "NEW", -1);
        assertThat(stoppedAMinuteLater(brand, cream)).isEqualTo(cream.codes());
        assertThat(brand.clerk.get("recall-lists").text())
                .as("as a whole batch")
                .contains(cream.ref());
    }

    private static void expire(TestBrand brand, Batch batch, String lot, int inDays) {
        String day = TimeZones.day(APPLICATION.clock().millis(), "DE-HH")
                .plusDays(inDays)
                .toString();
        brand.admin
                .post("lots", Body.of("product", batch.gtin()).and("lot", lot).and("expires", day))
                .expect(200);
    }

    @Test
    void itemsThatAPackStopsAreListedAlsoWhenItIsOff() {
        TestBrand brand = TestBrand.fresh("Cycles");
        Batch bikes = brand.issued(brand.product("Bike"), 3);
        brand.admin.post("packs/bike", Body.of("enabled", true)).expect(200);
        brand.admin.record(
                "products",
                Body.of("gtin", bikes.gtin()).and("name", "Bike").and("attributes", Body.of("bike.frame", "steel")));
        brand.admin.record("releases", bikes.all());
        brand.admin.record(
                "steps", bikes.items(1, 1).and("step", "bike.inspect").and("attributes", Body.of("bike.passed", "no")));
        assertThat(stopped(brand.clerk, bikes)).containsExactly(bikes.code(1));

        brand.admin.post("packs/bike", Body.of("enabled", false)).expect(200);
        assertThat(stoppedAMinuteLater(brand, bikes)).containsExactly(bikes.code(1));

        brand.admin.post("packs/bike", Body.of("enabled", true)).expect(200);
        brand.admin.record(
                "products",
                Body.of("gtin", bikes.gtin()).and("name", "Bike").and("attributes", Body.of("bike.frame", "broken")));
        assertThat(stoppedAMinuteLater(brand, bikes)).as("while the pack fails").isEqualTo(bikes.codes());
    }

    @Test
    void anOwnRuleListsItsItemsUnlessItIsAboutTheSaleItself() {
        TestBrand brand = TestBrand.fresh("Pumps");
        TestRules.publish(brand.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,"steps":[{"id":"bench","label":"Bench test","fields":[]}],"rules":[
                 {"id":"untested","at":["sell"],"when":[["step.back","is","no"]],"require":[["last.bench","set"]],"effect":"stop","text":"No test."},
                 {"id":"abroad","at":["sell"],"require":[["step.country","is","DE"]],"effect":"stop","text":"Not here."}]}""");
        Batch pumps = brand.released(brand.product("Pump"), 3);
        assertThat(stopped(brand.clerk, pumps)).isEqualTo(pumps.codes());

        brand.user.record("steps", pumps.items(0, 1).and("step", "x.bench"));
        assertThat(stoppedAMinuteLater(brand, pumps)).containsExactly(pumps.code(2));
    }

    @Test
    void ofAStockThatIsTooScatteredOnlyTheItemsWithABusinessStepAreAskedAbout() {
        TestBrand brand = TestBrand.licensed("Scattered", 20_000, Duration.ofDays(365));
        TestRules.publish(brand.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,"steps":[{"id":"clear","label":"Cleared","fields":[]},{"id":"look","label":"Looked at","fields":[]}],
                "rules":[{"id":"uncleared","at":["sell"],"require":[["last.clear","set"]],"effect":"stop","text":"Not cleared."}]}""");
        Batch pumps = brand.released(brand.product("Pump"), 10_010);
        brand.user.record("steps", pumps.items(0, 0).and("step", "x.clear"));
        brand.user.record("steps", pumps.items(0, 1).and("step", "x.look"));

        shipEveryOther(brand, pumps, 0, 4_990);
        assertThat(stopped(brand.clerk, pumps)).hasSize(10_009).doesNotContain(pumps.code(0));

        shipEveryOther(brand, pumps, 4_990, 5_005);
        assertThat(stoppedAMinuteLater(brand, pumps)).containsExactly(pumps.code(1));
    }

    private static void shipEveryOther(TestBrand brand, Batch batch, int firstPair, int endPair) {
        String[] codes = IntStream.range(firstPair, endPair)
                .mapToObj(pair -> batch.code(2 * pair))
                .toArray(String[]::new);
        brand.user.record("shipments", Body.codes(codes).and("to", brand.partner().party));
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
