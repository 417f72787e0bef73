package com.jitrace.app.web.rest;

import static com.jitrace.app.web.rest.TestGate.assertDecision;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a partner is not authorised for is refused, whichever way it comes. */
class PartnerScopeIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner PARTNER = BRAND.newPartner("Foundry");

    @BeforeEach
    void beginWithoutAuthorisation() {
        PARTNER.revokeAll();
    }

    @Test
    void aDistributorOutsideItsScopeIsRefusedThroughRestAndCsvAlike() {
        Batch own = BRAND.released(BRAND.product("Red wine"), 1);
        Batch foreign = BRAND.released(BRAND.product("White wine"), 1);
        Body inGermany = TestPartner.scope("receive", "sell").and("regions", List.of("DE"));
        PARTNER.authorise(inGermany.and("products", List.of(own.product())));
        assertRefused("AUTH_PRODUCT", "sell", foreign, "DE-HH");
        assertRefused("AUTH_REGION", "sell", own, "FR-ARA");
        assertRefused("AUTH_ACT", "ship", own, "DE-HH");
        PARTNER.revokeAll();
        assertRefused("AUTH_REVOKED", "sell", own, "DE-HH");
        PARTNER.authorise(inGermany.and(
                "from", APPLICATION.clock().millis() + Duration.ofDays(1).toMillis()));
        assertRefused("AUTH_TIME", "sell", own, "DE-HH");
    }

    private static void assertRefused(String reason, String act, Batch item, String region) {
        Body request = Body.codes(item.code(0)).in(region);
        assertThat((act.equals("sell")
                                ? PARTNER.distributor.post("sales", request)
                                : PARTNER.distributor.post("shipments", request.and("to", PARTNER.party)))
                        .faultsWithSubjects())
                .containsExactly(" refusal." + reason);
        // the reason makes each file a new one
        DryRun run = DryRun.of(
                PARTNER.distributor,
                act,
                "code,region,to,city",
                String.join(",", item.code(0), region, PARTNER.party, reason));
        assertThat(run.faults()).containsExactly("1 " + reason);
        assertThat(run.commit(Body.EMPTY).faultsWithSubjects()).containsExactly(" movements.faults");
    }

    @Test
    void anUnauthorisedSuppliersPartIsAcceptedByNoWay() {
        PARTNER.authorise(TestPartner.scope("receive", "ship"));
        Batch part = BRAND.released(BRAND.product("Casting"), 1);
        PARTNER.holds(part.all());
        PARTNER.delivers(part.all());
        TestGate gate = TestGate.open(BRAND, part.product());
        assertComesInOnlyAtTheGate(part);
        PARTNER.distributor.post(gate.scans(), Body.of("code", part.code(0))).expect(403);

        PARTNER.revokeAll();
        JsonObject refused = gate.scan(part.code(0));
        assertDecision(refused, "REJECT", "NOT_AUTHORISED");
        gate.askToOverride(refused).expect(422);
        assertComesInOnlyAtTheGate(part);
        APPLICATION.settleAndPublish();
        assertThat(part.acts(0)).endsWith("observe");
        assertThat(BRAND.admin.get("stock").rows("incoming"))
                .extracting(lot -> lot.getString("batch"))
                .contains(part.ref());
    }

    private static void assertComesInOnlyAtTheGate(Batch part) {
        Body byCode = Body.codes(part.code(0)).in("DE-BY");
        for (Body receipt : List.of(byCode, byCode.and("count", true), part.all())) {
            assertThat(BRAND.admin.post("receipts", receipt).faults()).contains("receiving.only-at-gate");
        }
        DryRun run = DryRun.of(BRAND.admin, "receive", "code,region", part.code(0) + ",DE-BY");
        assertThat(run.faults()).singleElement().asString().contains("ONLY_AT_GATE");
        assertThat(run.commit(Body.EMPTY).faults()).containsExactly("movements.faults");
        BRAND.clerk.post("receipts", part.all()).expect(403);
    }

    @Test
    void aWorkshopWhoseAuthorisationWasTakenIsRefusedByTheChain() {
        PARTNER.authorise(TestPartner.scope("assemble", "disassemble", "stock"));
        Body rivets = Body.of("flow", "IN").and("quantity", 5).in("DE-HH");
        BRAND.admin.record(
                "assemblies/stock",
                rivets.and("product", BRAND.product("Rivet")).and("label", "Rivets 1"));
        String lot = BRAND.admin.list("assemblies/stock").stream()
                .filter(one -> one.getString("label").equals("Rivets 1"))
                .findFirst()
                .orElseThrow()
                .getString("lot");
        Body ofTheLot = rivets.and("brand", BRAND.organisation.id().value()).and("lot", lot);
        PARTNER.supplier.record("assemblies/stock", ofTheLot);
        PARTNER.revokeAll();
        Reply taken = PARTNER.supplier.post("assemblies/stock", ofTheLot.and("flow", "OUT"));
        AssembliesIT.assertRefusedByTheChain(PARTNER.distributor, taken, "AUTH_REVOKED");
    }
}
