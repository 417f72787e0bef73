package com.jitrace.app.web.rest.passport;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Drafts, plausibility, serials, and the values of partners. */
class PassportWorkIT {
    private static final TestBatteries MAKER = TestBatteries.fresh();
    private static final ApiClient ADMIN = MAKER.admin();

    @Test
    void aDraftKeepsAnImplausibleValueUnpublishedUntilItIsCorrected() {
        String gtin = MAKER.issued(1).gtin();
        Body subject = Body.of("subject", gtin);
        int ofEveryCategory = MAKER.own(gtin).getJsonArray("missing").size();
        Body values = Body.of("category", "LMTBattery").and("capacity", "14").and("voltage", "36");

        assertThat(ADMIN.post("passport-drafts", subject.and("values", values.and("energy", "500")))
                        .expect(200)
                        .text())
                .contains("0.252 to 1.008 kWh");
        assertThat(ADMIN.post("passport-drafts/publications", subject).faults())
                .containsExactly("passports.implausible");
        assertThat(ADMIN.list("passport-drafts")).hasSize(1);
        assertThat(MAKER.own(gtin).getJsonObject("draft")).hasSize(4);
        TestApplication.running().settleAndPublish();
        ApiClient.VISITOR.get("dpps/" + gtin).expect(404);
        TestBrand.shared().admin.post("passport-drafts/publications", subject).expect(404);

        assertThat(ADMIN.post("passport-drafts", subject.and("values", values.and("energy", "500 Wh")))
                        .rows("problems"))
                .isEmpty();
        ADMIN.record("passport-drafts/publications", subject);

        assertThat(ADMIN.list("passport-drafts")).isEmpty();
        assertThat(MAKER.own(gtin).getJsonObject("values").getString("energy")).isEqualTo("0.5");
        assertThat(ofEveryCategory)
                .isEqualTo(TestBatteries.TYPE
                        .missing("IndustrialBattery", Map.of())
                        .size());
        assertThat(ADMIN.list("passports?q=" + gtin).getFirst().getInt("missing"))
                .isEqualTo(TestBatteries.TYPE.missing("LMTBattery", Map.of()).size() - 3);
    }

    @Test
    void aProgramIsRefusedAWrongUnitAndWarnedOfASmallerMisfit() {
        String gtin = MAKER.withPassport(1).gtin();
        assertThat(MAKER.send(gtin, Map.of("energy", "672")).faults()).containsExactly("passports.implausible");
        assertThat(MAKER.send(gtin, Map.of("capacity", "40")).expect(202).text())
                .contains("passports.implausible");
        assertThat(ADMIN.csv("dry-runs/passports", "gtin,capacity", gtin + ",50")
                        .text())
                .contains("passports.row-implausible");
    }

    @Test
    void aSerialNamesOneBatteryForItsBrandAndNoneForAVisitor() {
        Batch batch = MAKER.withPassport(2);
        Batch other = MAKER.withPassport(1);
        ADMIN.certified(ADMIN.csv(
                "passports/imports",
                "code,serial",
                batch.code(0) + ",SN/1",
                batch.code(1) + ",SN-2",
                other.code(0) + ",SN-2"));

        assertThat(MAKER.send("SN-2", Map.of("cycles", "1")).faults())
                .as("two products have it")
                .containsExactly("passports.subject-unknown");
        ADMIN.certified(ADMIN.csv("passports/imports", "gtin,serial,cycles", ",SN/1,11", batch.gtin() + ",SN-2,22"));

        assertThat(Stream.of("SN/1", batch.code(1), other.code(0))
                        .map(subject ->
                                MAKER.own(subject).getJsonObject("values").getString("cycles", "")))
                .containsExactly("11", "22", "");
        ApiClient.VISITOR
                .get("dpps/" + TestBatteries.encoded("/01/" + batch.gtin() + "/21/SN-2"))
                .expect(404);
    }

    @Test
    void aWorkshopWritesAndReadsOnlyWhatTheBrandAllowsAndOnlySoLong() {
        Batch batch = MAKER.withPassport(2);
        MAKER.write(batch.code(1), Map.of("serial", "W-1"));
        TestPartner partner = MAKER.brand().newPartner("Workshop");
        partner.authorise(TestPartner.scope("observe").and("products", List.of(batch.product())));
        ApiClient workshop = partner.distributor;
        Body health = Body.of("subject", batch.code(0)).and("values", Body.of("cycles", "310"));
        workshop.post("passports", health).expect(403);

        ADMIN.post("passport-permits", permit(partner, "cycles", "capacity-now"))
                .expect(204);

        assertThat(workshop.post("passports", health).expect(200).object().getInt("versions"))
                .isOne();
        workshop.csv("passports/imports", "code,capacity-now", batch.code(0) + ",12.5")
                .expect(200);
        TestApplication.running().settleAndPublish();
        assertThat(MAKER.own(batch.code(0)).getJsonObject("values")).containsOnlyKeys("cycles", "capacity-now");
        assertThat(ADMIN.list("passports?q=" + batch.gtin()).getFirst().toString())
                .contains(partner.party, "FINAL");
        assertThat(workshop.get("passports/values?subject=" + batch.code(0)).text())
                .contains("310")
                .doesNotContain("LiFePO4");
        assertThat(workshop.post("passports", health.and("values", Body.of("mass", "4")))
                        .faults())
                .containsExactly("passports.not-permitted");
        assertThat(workshop.csv("dry-runs/passports", "code,serial", batch.code(1) + ",X")
                        .text())
                .contains("passports.not-permitted")
                .doesNotContain("W-1");
        assertThat(workshop.post("passports", health.and("archived", true)).faults())
                .containsExactly("passports.only-brand");
        for (String beyond : List.of(batch.gtin(), "W-1", MAKER.issued(1).code(0))) {
            assertThat(workshop.post("passports", health.and("subject", beyond)).faults())
                    .containsExactly("passports.subject-unknown");
        }
        partner.revokeAll();
        workshop.post("passports", health).expect(422);
        ADMIN.post("passport-permits", permit(partner)).expect(204);
        workshop.post("passports", health).expect(403);
    }

    @Test
    void aSupplierNamesItsBatteriesByTheSerialsOfItsRecords() {
        TestPartner supplier = MAKER.brand().newPartner("Packs");
        TestSupply supply = TestSupply.drawn(MAKER.brand(), supplier, 1);
        supplier.supplier.record("partrecords", supply.record(0, "PK-7"));
        ADMIN.post("passport-permits", permit(supplier, "mass", "made").and("modelsAndLots", true))
                .expect(204);

        supplier.supplier
                .csv(
                        "passports/imports",
                        "gtin,serial,mass,made",
                        supply.parts().gtin() + ",,3.1,",
                        ",PK-7,,15.12.2026")
                .expect(200);

        TestApplication.running().settleAndPublish();
        assertThat(ApiClient.VISITOR.get("dpps/" + supply.parts().code(0)).text())
                .contains("2026-12-15", "3.1");
    }

    private static Body permit(TestPartner partner, String... fields) {
        return Body.of("party", partner.party).and("pack", "battery").and("fields", List.of(fields));
    }
}
