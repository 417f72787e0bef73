package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.idempotency.IdempotentAttempt;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Programs repeat requests with their {@code Idempotency-Key}. */
class RepeatedRequestsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SHOP = BRAND.partner();
    private static final String WINE = BRAND.product("Repeated wine");

    private final Logger attempts = Logger.getLogger(IdempotentAttempt.class.getName());
    private final List<LogRecord> inSeveralTransactions = new CopyOnWriteArrayList<>();

    @BeforeEach
    void listen() {
        attempts.setLevel(Level.FINE);
        attempts.setFilter(inSeveralTransactions::add);
    }

    @AfterEach
    void stopListening() {
        attempts.setLevel(null);
        attempts.setFilter(null);
    }

    @Test
    void movementsAndOrdersAreStoredWithKeyAndAnswerInOneTransaction() {
        Batch wine = BRAND.issued(WINE, 4);
        once(BRAND.admin, "batches", Body.of("product", WINE).and("count", 3));
        once(BRAND.admin, "releases", wine.all().in("FR-GES"));
        once(BRAND.admin, "packings", wine.items(0, 1));
        once(BRAND.admin, "shipments", wine.items(2, 3).and("to", SHOP.party));
        once(SHOP.distributor, "receipts", wine.items(2, 3).in("DE-HH"));
        once(SHOP.distributor, "sales", Body.codes(wine.code(2)).in("DE-HH"));
        once(SHOP.distributor, "returns", Body.codes(wine.code(2)).in("DE-HH"));
    }

    @Test
    void aRepeatedSaleGetsItsFirstAnswerAlsoWhenTheItemCouldBeSoldAgain() {
        Batch wine = BRAND.issued(WINE, 2);
        once(BRAND.admin, "releases", wine.all().in("FR-GES"));
        ApiClient keyed = BRAND.admin.with("Idempotency-Key", UUID.randomUUID().toString());
        Body sale = wine.items(0, 0).in("DE-HH");
        Reply first = keyed.post("sales", sale).expect(202);
        APPLICATION.settleAndPublish();
        once(BRAND.admin, "returns", wine.items(0, 0).in("DE-HH"));

        Reply again = keyed.post("sales", sale).expect(202);

        assertThat(again.header("Idempotency-Replayed")).isEqualTo("true");
        assertThat(again.text()).isEqualTo(first.text());
        assertThat(keyed.post("sales", wine.items(1, 1).in("DE-HH")).expect(409).text())
                .contains("IDEMPOTENCY_CONFLICT");
        assertThat(keyed.post("sales", wine.items(1, 1)).expect(409).text()).contains("IDEMPOTENCY_CONFLICT");
        once(BRAND.admin, "sales", wine.all().in("DE-HH"));
    }

    private void once(ApiClient caller, String path, Body body) {
        ApiClient keyed = caller.with("Idempotency-Key", UUID.randomUUID().toString());

        Reply first = keyed.post(path, body).expect(202);
        assertThat(inSeveralTransactions).as(path).isEmpty();
        APPLICATION.settleAndPublish();
        Reply again = keyed.post(path, body).expect(202);
        assertThat(again.header("Idempotency-Replayed")).isEqualTo("true");
        assertThat(again.text()).isEqualTo(first.text());
        assertThat(again.header("Location")).isEqualTo(first.header("Location"));
        assertThat(again.header("Content-Type")).isEqualTo(first.header("Content-Type"));
    }
}
