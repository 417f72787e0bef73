package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.testing.TestPartner.REGION;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shop meets items that another has sold: the brand sold the first two of each batch, and the shop the last two. */
class ForeignReturnsIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner PARTNER = BRAND.newPartner("Rival shop");
    private static final ApiClient SHOP = PARTNER.distributor;

    private final Batch bags = BRAND.released(BRAND.product("Bag"), 4);

    @BeforeAll
    static void authorise() {
        PARTNER.authorise(TestPartner.scope("receive", "sell", "return", "correct"));
    }

    @BeforeEach
    void sell() {
        BRAND.admin.record("sales", numbers(0, 1));
        PARTNER.holds(bags.items(2, 3));
        SHOP.record("sales", numbers(2, 3));
    }

    @Test
    void aPartnerReturnsByNumbersOnlyWhatItSold() {
        assertThat(SHOP.post("returns", numbers(0, 3)).faultsWithSubjects())
                .containsExactly(bags.ref() + "/0-1 capture.codes-needed");
        assertThat(SHOP.post("returns", Body.codes(bags.ref() + "/0").in(REGION))
                        .faults())
                .containsExactly("capture.mistyped");

        SHOP.record("returns", numbers(2, 2));
        SHOP.record("sales", numbers(2, 2));
        receiptCode(2, "").expect(200);
        BRAND.admin.record("returns", numbers(3, 3));
        BRAND.admin.record("sales", numbers(3, 3));
        BRAND.admin.post("receipt-codes", Body.of("code", bags.code(3))).expect(200);
        assertThat(SHOP.post("returns", numbers(3, 3)).faults())
                .as("an earlier sale does not count")
                .containsExactly("capture.codes-needed");
        assertThat(alerts()).isEmpty();
    }

    @Test
    void aCorrectedReturnLeavesItsAlertAndNoRight() {
        JsonObject taken =
                SHOP.record("returns", Body.codes(bags.code(0), bags.code(2)).in(REGION));
        SHOP.record(
                "corrections",
                Body.of("submission", taken.getJsonArray("submissions").getFirst())
                        .in(REGION));

        assertThat(alerts()).extracting(alert -> alert.getInt("items")).containsExactly(1);
        assertThat(SHOP.post("returns", numbers(0, 0)).faults()).containsExactly("capture.codes-needed");
    }

    @Test
    void theBrandHearsOfReturnsByFileAndByEpcis() {
        Reply file = SHOP.csv("imports?act=return", "code,region", bags.code(0) + "," + REGION)
                .expect(201);
        SHOP.record("imports/" + file.object().getString("id") + "/commits", Body.EMPTY);
        new TestEpcis(SHOP)
                .captured(TestEpcis.step("receiving", TestEpcis.epc(bags, 1)).add("disposition", "returned"));

        assertThat(alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.getString("partner")).isEqualTo(PARTNER.party);
            assertThat(alert.toString()).contains("took back 2 items that it had not sold");
            assertThat(BRAND.admin
                            .get("alerts/" + alert.get("id") + "/items")
                            .expect(200)
                            .text())
                    .contains(bags.ref());
        });
    }

    @Test
    void aRouteNeedsTheCodesToo() {
        Body returns = Body.of("act", "return");
        Rivals.byRoute(SHOP, "tables-in", returns, "text/csv", "code,region\n" + bags.ref() + "/0," + REGION);
        assertThat(bags.state(0)).isEqualTo("SOLD");
        Rivals.byRoute(SHOP, "tables-in", returns, "text/csv", "code,region\n" + bags.code(0) + "," + REGION);
        assertThat(alerts()).hasSize(1);
    }

    @Test
    void aReceiptCodeNeedsTheHiddenCodeAlsoAfterFurtherSales() {
        SHOP.record("returns", Body.codes(bags.code(0)).in(REGION));
        SHOP.record("sales", numbers(0, 0));
        assertThat(receiptCode(0, "").problem(422)).isEqualTo("HIDDEN_CODE_NEEDED");
        SHOP.record("returns", numbers(0, 0));
        SHOP.record("sales", numbers(0, 0));

        assertThat(receiptCode(0, "").problem(422)).isEqualTo("HIDDEN_CODE_NEEDED");
        assertThat(receiptCode(0, hiddenCode(1)).problem(422)).isEqualTo("HIDDEN_CODE");
        assertThat(receiptCode(0, hiddenCode(0)).expect(200).text()).contains("#claim/" + bags.code(0));
    }

    private Body numbers(int first, int last) {
        return bags.items(first, last).in(REGION);
    }

    private Reply receiptCode(int item, String hiddenCode) {
        Body code = Body.of("code", bags.code(item));
        return SHOP.post("receipt-codes", hiddenCode.isEmpty() ? code : code.and("inner", hiddenCode));
    }

    private String hiddenCode(int item) {
        return TestCodes.of(bags.ref()).hidden(new Code(bags.code(item))).reveal();
    }

    private List<JsonObject> alerts() {
        return BRAND.admin.list("alerts").stream()
                .filter(alert -> alert.getString("batch", "").equals(bags.ref())
                        && alert.getString("kind").equals("FOREIGN_RETURN"))
                .toList();
    }
}
