package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A partner that releases, packs and ships finished goods for the brand. */
class ContractManufacturerIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner PARTNER = BRAND.newPartner("Contract works");
    private static final ApiClient WORKS = PARTNER.supplier;

    private final Batch jars = BRAND.issued(BRAND.product("Cream"), 4);

    @BeforeAll
    static void authorise() {
        PARTNER.authorise(TestPartner.scope(
                AuthorisationPreset.CONTRACT_MANUFACTURER.acts().toArray(String[]::new)));
    }

    @Test
    void itsNewLotIsTheBrandsAndLaterStepsWaitForIt() {
        Reply release = WORKS.post("releases", Body.codes(jars.code(0)).and("lot", "CM-" + jars.ref()));
        WORKS.record("shipments", jars.items(0, 0).and("to", BRAND.party));
        WORKS.certified(release);
        BRAND.admin.record("receipts", jars.items(0, 0));
        assertThat(jars.acts(0)).containsSubsequence("release", "ship", "receive");
        assertThat(jars.verdict(0).toString()).contains("CM-" + jars.ref());
    }

    @Test
    void itReleasesOnlyUnusedLabelsThatItHas() {
        assertThat(WORKS.post("releases", jars.all()).faults()).containsExactly("capture.not-printed-here");
        BRAND.admin.record("releases", jars.items(0, 0));
        assertThat(WORKS.post("releases", Body.codes(jars.code(0))).faults())
                .containsExactly(MovementRefusalReason.RELEASED.code());
        BRAND.partner().distributor.post("releases", Body.codes(jars.code(1))).expect(403);
    }

    @Test
    void itCommissionsAndPacksByEpcis() {
        String jar = TestEpcis.epc(jars, 0);
        new TestEpcis(WORKS)
                .captured(
                        TestEpcis.step("commissioning", jar),
                        TestEpcis.aggregation("ADD", TestEpcis.newSscc(), jar).add("bizStep", "packing"));
        assertThat(jars.acts(0)).containsSubsequence("release", "pack");
    }
}
