package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.DatabaseWork;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Orders of codes: the licence, cancellations, and what an order leaves behind. */
class CodeOrdersIT {
    private static final int LARGE = 10_000;
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final String WINE = BRAND.product("Ordered wine");

    @Test
    void theLastCodesAreIssuedExactlyOnce() throws Exception {
        TestBrand brand = TestBrand.fresh("Small estate");
        String product = brand.product("Last wine");
        // an order holds its codes from the start, so this one needs no job
        JsonObject most =
                order(brand.admin, product, (int) left(brand) - 500).expect(202).object();

        List<List<String>> taken = AtOnce.each(
                List.of(brand.admin, brand.secondAdmin, brand.user), client -> orderUntilRefused(client, product));
        List<String> batches = taken.stream().flatMap(List::stream).toList();
        assertThat(batches).hasSize(5);
        assertThat(left(brand)).isZero();

        cancel(brand, most).expect(202);
        APPLICATION.settleAndPublish();
        batches.forEach(batch -> assertIssued(brand, batch));
        String licence = brand.admin.read("batches/" + batches.getFirst()).getString("licence");
        assertThat(ApiClient.VISITOR
                        .read("/chain/state/licence." + licence)
                        .getJsonObject("value")
                        .getInt("issued"))
                .isEqualTo(500);
    }

    private static List<String> orderUntilRefused(ApiClient client, String product) {
        List<String> taken = new ArrayList<>();
        Reply answer = order(client, product, 100);
        while (answer.status() == 202 && taken.size() <= 5) {
            taken.add(answer.object().getString("batch"));
            answer = order(client, product, 100);
        }
        assertThat(answer.faults()).singleElement().asString().startsWith("order.licence");
        return taken;
    }

    /** The brand is fresh, because the rows that an order of the shared one adds depend on what other tests left. */
    @Test
    void aLargeOrderIsOneShortEntryAndNoMoreRowsThanASmallOne() {
        TestBrand brand = TestBrand.fresh("Large estate");
        String wine = brand.product("Ordered wine");
        issue(brand, wine, 1);
        DatabaseWork small = APPLICATION.count(() -> issue(brand, wine, 1));
        long entries = entries();
        DatabaseWork large = APPLICATION.count(() -> issue(brand, wine, LARGE));
        assertThat(large.rowsInserted()).isPositive().isLessThan(small.rowsInserted() + 10);
        assertThat(LongStream.range(entries, entries())
                        .mapToObj(index ->
                                ApiClient.VISITOR.get("/chain/entries/" + index).text()))
                .hasSizeLessThan(10)
                .allSatisfy(entry -> assertThat(entry).hasSizeLessThan(2_000))
                .filteredOn(entry -> entry.contains("\"t\":\"issue\""))
                .hasSize(1);
    }

    private static long entries() {
        return Long.parseLong(ApiClient.VISITOR
                .get("/chain/checkpoint")
                .text()
                .lines()
                .toList()
                .get(1));
    }

    @Test
    void aCancelledOrderGivesItsQuotaBack() {
        long before = left(BRAND);
        JsonObject ordered = order(BRAND.admin, WINE, 1_000).expect(202).object();
        assertThat(left(BRAND)).isEqualTo(before - 1_000);
        cancel(BRAND, ordered).expect(202);
        APPLICATION.settle();
        assertThat(BRAND.admin.read("jobs/" + ordered.getString("job")).getString("state"))
                .isEqualTo("CANCELLED");
        assertThat(BRAND.admin.read("batches/" + ordered.getString("batch")).getString("state"))
                .isEqualTo("GIVEN_UP");
        assertThat(left(BRAND)).isEqualTo(before);
        cancel(BRAND, ordered).expect(409);
    }

    @Test
    void onlyWhatWasNeverReleasedIsCancelled() {
        Batch wine = BRAND.issued(WINE, 15);
        BRAND.admin.record("releases", wine.items(0, 9));
        String cancellations = "batches/" + wine.ref() + "/cancellations";
        assertThat(BRAND.admin.post(cancellations, Body.range(5, 14)).faults()).containsExactly("cancel.not-issued");
        BRAND.admin.record(cancellations, Body.range(10, 14));
        assertThat(wine.state(10)).isEqualTo("CANCELLED");
        BRAND.admin.post("batches/ZZZZZ/cancellations", Body.range(0, 1)).expect(404);
    }

    private static Reply order(ApiClient client, String product, int count) {
        return client.post("batches", Body.of("product", product).and("count", count));
    }

    private static void issue(TestBrand brand, String product, int count) {
        JsonObject ordered = order(brand.admin, product, count).expect(202).object();
        APPLICATION.settleAndPublish();
        assertIssued(brand, ordered.getString("batch"));
    }

    private static void assertIssued(TestBrand brand, String ref) {
        JsonObject batch = brand.admin.read("batches/" + ref);
        assertThat(brand.admin.read("jobs/" + batch.getString("job")).getString("state"))
                .isEqualTo("DONE");
        assertThat(brand.admin.read("submissions/" + batch.get("submission")).getString("state"))
                .isEqualTo("FINAL");
    }

    private static Reply cancel(TestBrand brand, JsonObject ordered) {
        return brand.admin.post("jobs/" + ordered.getString("job") + "/cancellations", Body.EMPTY);
    }

    private static long left(TestBrand brand) {
        return brand.organisation.as(Role.BRAND_ADMIN, APPLICATION.the(CodeOrderService.class)::left);
    }
}
