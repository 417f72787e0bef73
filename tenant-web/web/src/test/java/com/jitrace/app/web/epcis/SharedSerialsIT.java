package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A distributor's scans of serials that another brand has adopted too, and what a brand keeps after its offer was declined. */
@Tag("deep-rest")
class SharedSerialsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Honest");
    private static final TestBrand RIVAL = TestBrand.fresh("Rival");
    private static final Body ALONE = Body.of("alone", true);

    private final Rivals.Company distributor = Rivals.admit(BRAND.admin, Rivals.form("DISTRIBUTOR"));
    private final ApiClient dealer = distributor.client();
    private final String atRival = Rivals.offer(RIVAL, distributor.person(), "DISTRIBUTOR");
    private final String serial = "S" + distributor.party().substring(0, 8);
    private final Body scan = Body.codes(serial).in("DE-HH");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBrandThatWasNotAcceptedBlocksNoScan(boolean declined) {
        Batch own = send(BRAND, distributor.party(), ALONE);
        send(RIVAL, atRival, ALONE);
        if (declined) {
            answer("/endings");
        }

        List.of("receipts", "sales", "returns").forEach(act -> dealer.record(act, scan));

        assertThat(steps(BRAND, own)).contains("receive", "sell", "return");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aScanPrefersTheGoodsThatTheScannerHolds(boolean printedAlone) {
        answer("/acceptances");
        Batch own = send(BRAND, distributor.party(), Body.of("alone", printedAlone));
        dealer.record("receipts", scan);
        send(RIVAL, atRival, ALONE);

        dealer.record("sales", scan);

        assertThat(steps(BRAND, own)).contains("sell");
    }

    @Test
    void aScanThatFitsTheStockOfTwoBrandsIsCalledAmbiguous() {
        dealer.record("receipts", send(BRAND, distributor.party(), ALONE).all());
        dealer.record("receipts", send(RIVAL, atRival, ALONE).all());

        assertThat(dealer.post("sales", scan).faults()).containsExactly("capture.ambiguous");
        assertThat(dealer.csv("imports?act=sell", "code,region", serial + ",DE-HH")
                        .text())
                .contains("CODE_AMBIGUOUS", "Several items have this serial");
    }

    @Test
    void anOfferCanBeAcceptedByAScanAndItsHistoryOutlastsTheEnd() {
        send(RIVAL, atRival, ALONE);
        dealer.record("receipts", scan);
        answer("/endings");
        RIVAL.admin.record("partners/" + atRival + "/authorisations", TestPartner.scope("receive"));
        answer("/endings");

        assertThat(dealer.post("sales", scan).faults()).containsExactly("refusal.AUTH_REVOKED");
        assertThat(dealer.get("recall-lists").text()).contains(RIVAL.party);
    }

    @Test
    void aDeclinedBrandIsAStranger() {
        Batch onPaper = send(RIVAL, atRival, ALONE);
        assertThat(dealer.get("recall-lists").text()).contains(BRAND.party).doesNotContain(RIVAL.party);
        answer("/endings");

        assertThat(dealer.get("recall-lists").text()).doesNotContain(RIVAL.party);
        assertThat(dealer.post("receipts", onPaper.all()).faults()).containsExactly("capture.unknown-batch");
        assertThat(dealer.post("receipts", scan).faults()).containsExactly("capture.mistyped");
        assertThat(dealer.list("partnerships"))
                .map(one -> one.getString("state"))
                .contains("ENDED");
    }

    /** One item with the serial, shipped to this party. */
    private Batch send(TestBrand brand, String to, Body form) {
        Batch item = brand.adopted(brand.gtin("Bag"), form, List.of(serial));
        brand.admin.record("releases", item.all());
        brand.admin.record("shipments", item.all().and("to", to));
        return item;
    }

    private void answer(String step) {
        dealer.post("partnerships/" + atRival + step, Body.EMPTY).expect(204);
        APPLICATION.settleAndPublish();
    }

    static List<String> steps(TestBrand brand, Batch item) {
        return TestSessions.inTransaction(
                brand.organisation.id(), Sql.of("SELECT act FROM rm_event WHERE ref = ?", item.ref())::texts);
    }
}
