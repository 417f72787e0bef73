package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Following the links of a list gives each of its rows once. */
class PagedListsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Paging");
    private static final TestPartner MAKER = BRAND.newPartner("Forge");

    @Test
    void approvalsAndExports() {
        Batch tea = BRAND.issued(BRAND.product("Tea"), 1);
        for (int export = 0; export < 2; export++) {
            BRAND.approve(BRAND.admin
                    .post("batches/" + tea.ref() + "/exports", Body.of("format", "csv"))
                    .expect(202)
                    .object()
                    .getString("approval"));
        }

        assertPaged(BRAND.admin, "approvals");
        assertPaged(BRAND.secondAdmin, "approvals");
        assertPaged(BRAND.admin, "exports");
        assertThat(BRAND.user.list("approvals")).isEmpty();
    }

    @Test
    void ordersOfPartsAndClaims() {
        TestSupply supply = TestSupply.drawn(BRAND, MAKER, 2);
        Batch parts = supply.parts();
        supply.register(0, "10");
        supply.register(1, "10");
        MAKER.delivers(parts.all());
        BRAND.admin.record("receipts", parts.all().in("DE-BY"));
        LocalDate today = LocalDate.now(APPLICATION.clock());
        for (int part = 0; part < 2; part++) {
            BRAND.user
                    .post(
                            "part-orders",
                            Body.of("party", MAKER.party)
                                    .and("product", parts.product())
                                    .and("number", "PO " + part)
                                    .and("pieces", 5)
                                    .and("due", today.plusDays(9 + part).toString()))
                    .expect(201);
            String notice = BRAND.user
                    .post(
                            "quality-notices",
                            Body.of("of", parts.code(part))
                                    .and("words", "cracked")
                                    .and("remedy", "replace")
                                    .and("severity", "MAJOR"))
                    .expect(201)
                    .object()
                    .getString("id");
            BRAND.user.post("quality-notices/" + notice + "/claims", Body.EMPTY).expect(201);
        }

        assertPaged(BRAND.admin, "part-orders");
        assertPaged(MAKER.supplier, "part-orders/received");
        assertPaged(MAKER.supplier, "claims");
    }

    private static void assertPaged(ApiClient client, String list) {
        List<JsonObject> walked = new ArrayList<>();
        List<JsonObject> all = client.list(list);
        Reply page = client.get(list + "?limit=1").expect(200);
        while (!page.header("Link").isEmpty() && walked.size() <= all.size()) {
            assertThat(page.rows()).hasSize(1);
            walked.addAll(page.rows());
            page = client.get(page.header("Link").replaceAll("^<|>.*", "")).expect(200);
        }
        assertThat(walked).as(list).hasSizeGreaterThan(1).isEqualTo(all);
    }
}
