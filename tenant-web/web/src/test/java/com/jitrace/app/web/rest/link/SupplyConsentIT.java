package com.jitrace.app.web.rest.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a maker decides about the supply of its goods, whatever sender and customer have agreed. */
@Tag("deep-rest")
class SupplyConsentIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand MAKER = TestBrand.fresh("Maker");
    private static final TestBrand CUSTOMER = TestBrand.fresh("Customer");
    private static final TestBrand THIRD = TestBrand.fresh("Third");
    private static final TestPartner DEALER = MAKER.partner();
    private static final String RECALLED = "status.customer-recalled";

    private final String name = "Lock " + APPLICATION.clock().millis();
    private final Batch locks = MAKER.released(MAKER.product(name), 4);
    private final String gtin = locks.gtin();

    @Test
    void anOfferThatNobodyAcceptedGivesNoCodes() {
        TestBrand stranger = TestBrand.fresh("Stranger");
        SupplyLine line = SupplyLine.wantedBy(stranger, gtin, MAKER.organisation, MAKER.admin);

        Reply onPaper = MAKER.user.post(
                "shipments", locks.all().and("to", stranger.party).in("DE-SN"));
        APPLICATION.settleAndPublish();

        assertThat(stranger.admin.get("/epcis/events").text()).doesNotContain(locks.codes());
        assertThat(onPaper.faults()).containsExactly("supply.not-accepted");
        assertThat(MAKER.admin.get("supply-consents").text()).doesNotContain(gtin);
        assertThat(line.accepted().send(locks.all()).faults()).containsExactly("supply.needs-consent");
    }

    @Test
    void twoAdministratorsAllowOneProductForOneCustomerAndSender() {
        DEALER.holds(locks.items(2, 3));
        SupplyLine direct = direct();
        SupplyLine byDealer = byDealer();

        assertThat(byDealer.send(locks.items(2, 3)).faults()).containsExactly("supply.needs-consent");
        assertThat(notices(MAKER.admin, "supply.consent-requested")).contains(name, DEALER.organisation.name());
        String path = direct.consentPath(MAKER, gtin);
        MAKER.user.post(path + "/grants", Body.EMPTY).expect(403);
        for (String step : List.of("/grants", "/endings", "/voidings")) {
            CUSTOMER.admin.post(path + step, Body.EMPTY).expect(404);
        }
        String approval = direct.ask(MAKER, gtin, "/grants");
        assertThat(direct.ask(MAKER, gtin, "/grants")).isEqualTo(approval);
        assertThat(TestBrand.decide(MAKER.admin, approval).status()).isBetween(400, 499);
        assertThat(direct.send(locks.items(0, 1)).faults()).containsExactly("supply.needs-consent");
        MAKER.approve(approval);

        direct.ship(locks.items(0, 1));
        assertThat(byDealer.send(locks.items(2, 3)).faults()).containsExactly("supply.needs-consent");
        Batch other = MAKER.released(MAKER.product("Chain"), 1);
        direct.grant(100, gtin, other.gtin()).expect(200);
        assertThat(direct.send(other.all()).faults()).containsExactly("supply.needs-consent");

        byDealer.allowedBy(MAKER, gtin);
        assertThat(notices(DEALER.distributor, "supply.consent-given")).contains(name);
    }

    @Test
    void eachReadIsLoggedUnderTheCustomer() {
        SupplyLine line = direct().allowedBy(MAKER, gtin);

        line.ship(locks.items(0, 0));
        line.ship(locks.items(1, 2));

        assertThat(reads()).containsExactlyInAnyOrder(read(CUSTOMER, 1), read(CUSTOMER, 3));
    }

    @Test
    void anEndedConsentStopsWhatWasAcceptedAndWhatWaitsForApproval() {
        SupplyLine line = direct().allowedBy(MAKER, gtin);
        String path = line.consentPath(MAKER, gtin);

        Reply accepted = line.send(locks.items(0, 1));
        MAKER.admin.post(path + "/endings", Body.EMPTY).expect(204);
        MAKER.admin.certified(accepted);

        assertThat(line.newest().getString("stage")).isEqualTo("FAILED");
        assertThat(locks.acts(0)).containsExactly("release", "sell", "return");
        assertThat(reads()).isEmpty();

        String approval = line.ask(MAKER, gtin, "/grants");
        MAKER.admin.post(path + "/endings", Body.EMPTY).expect(204);
        assertThat(TestBrand.decide(MAKER.secondAdmin, approval).text()).contains("supply.consent-overtaken");
        assertThat(line.send(locks.all()).faults()).containsExactly("supply.consent-ended");
        assertThat(MAKER.admin.post(path + "/voidings", Body.EMPTY).faults()).containsExactly("supply.nothing-to-void");
    }

    @Test
    void theMakerHearsOfACustomersRecallAndVoidsTheSupply() {
        DEALER.holds(locks.all());
        SupplyLine line = byDealer().allowedBy(MAKER, gtin);
        line.ship(locks.items(0, 2));
        String standIn = line.standIn(locks.code(0));
        line.recall();

        assertThat(locks.verdict(0).toString()).contains(RECALLED);
        assertThat(notices(MAKER.admin, "supply.customer-recalled")).contains(name, CUSTOMER.organisation.name());
        assertThat(line.consent(MAKER, gtin)).containsKey("recalledAt");
        Body first = Body.codes(locks.code(0)).in("DE-HH");
        assertThat(MAKER.admin.post("returns", first).faults()).containsExactly("capture.supplied");

        line.voidedBy(MAKER, gtin);

        assertThat(locks.verdict(0).toString()).doesNotContain(RECALLED);
        assertThat(line.consent(MAKER, gtin).getString("state")).isEqualTo("VOIDED");
        assertThat(line.warnings())
                .map(one -> one.getString("words"))
                .singleElement()
                .asString()
                .contains("voided");
        assertThat(line.warned()).contains(standIn).hasSize(3);
        assertThat(notices(DEALER.distributor, "supply.voided")).contains(name);
        assertThat(MAKER.admin.get("people/security-log").text()).contains("SUPPLY_VOIDED");
        assertThat(line.send(locks.items(3, 3)).faults()).containsExactly("supply.consent-ended");

        DEALER.distributor.record("returns", first);
        MAKER.admin.record("returns", locks.items(1, 1).in("DE-HH"));
        DEALER.distributor.record("sales", first);
        assertThat(locks.acts(0)).endsWith("sell", "return", "sell");
        assertThat(locks.acts(1)).endsWith("sell", "return");
    }

    @Test
    void aVoidingOutlastsAnEndAndItsItemsAreNotSuppliedToThatCustomerAgain() {
        SupplyLine line = direct().allowedBy(MAKER, gtin);
        line.ship(locks.items(0, 0));
        String voiding = line.ask(MAKER, gtin, "/voidings");
        MAKER.admin.post(line.consentPath(MAKER, gtin) + "/endings", Body.EMPTY).expect(204);
        MAKER.approve(voiding);
        assertThat(line.consent(MAKER, gtin).getString("state")).isEqualTo("VOIDED");

        MAKER.admin.record("returns", locks.items(0, 0).in("DE-HH"));
        line.allowedBy(MAKER, gtin);

        assertThat(line.send(locks.items(0, 1)).faults()).containsExactly("supply.voided-items");
        line.ship(locks.items(1, 1));
    }

    @Test
    void aVoidedSupplyStillCarriesWarningsAndUndoesNoLaterSale() {
        SupplyLine line = direct().allowedBy(MAKER, gtin);
        line.deliver(locks.codes().subList(0, 3));
        line.voidedBy(MAKER, gtin);

        SupplyLine.notice(MAKER.admin, locks.code(2), "CRITICAL");
        assertThat(line.held()).containsExactly(line.standIn(locks.code(2)));

        MAKER.admin.record("returns", locks.items(0, 0).in("DE-HH"));
        MAKER.admin.record("sales", locks.items(0, 0).in("DE-HH"));
        Body two = Body.codes(locks.code(0), locks.code(1));
        CUSTOMER.admin.record("shipments", two.and("to", line.party()));
        MAKER.admin.record("receipts", two);

        assertThat(locks.acts(0)).containsExactly("release", "sell", "return", "sell");
        assertThat(locks.acts(1)).containsExactly("release", "sell", "return");
    }

    @Test
    void goodsThatACustomerSellsOnNeedTheConsentOfTheirFirstMakerToo() {
        SupplyLine line = direct().allowedBy(MAKER, gtin);
        line.deliver(locks.codes());
        SupplyLine onward = onward(line);
        Body first = Body.codes(locks.code(0));

        assertThat(onward.send(first).faults()).containsExactly("supply.needs-consent");
        onward.allowedBy(MAKER, gtin).ship(first);
        assertThat(reads()).contains(read(THIRD, 1));

        onward.recall();
        assertThat(locks.verdict(0).toString()).contains(RECALLED);
        assertThat(notices(MAKER.admin, "supply.customer-recalled")).contains(name);
        line.voidedBy(MAKER, gtin);
        assertThat(locks.verdict(0).toString()).doesNotContain(RECALLED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"V129__consent_to_supplies.sql", "V175__consents_for_all_earlier_supplies.sql"})
    void whatWasSuppliedBeforeTheUpgradeGoesOnAndIsListed(String file) throws IOException {
        DEALER.holds(locks.items(2, 3));
        SupplyLine direct = direct().allowedBy(MAKER, gtin);
        SupplyLine byDealer = byDealer().allowedBy(MAKER, gtin);
        direct.ship(locks.items(0, 0));
        byDealer.ship(locks.items(2, 2));
        String migration = Files.readString(Path.of("../../sql/src/main/resources/db/organisation", file));

        execute(MAKER, "DELETE FROM supply_consent");
        execute(MAKER, migration.substring(migration.indexOf("INSERT INTO supply_consent")));

        assertThat(Stream.of(direct, byDealer)
                        .map(line -> line.consent(MAKER, gtin).getString("state")))
                .containsOnly("UNCONFIRMED");
        byDealer.ship(locks.items(3, 3));
        assertThat(byDealer.allowedBy(MAKER, gtin).consent(MAKER, gtin).getString("state"))
                .isEqualTo("ALLOWED");
        MAKER.admin
                .post(direct.consentPath(MAKER, gtin) + "/endings", Body.EMPTY)
                .expect(204);
        assertThat(direct.send(locks.items(1, 1)).faults()).containsExactly("supply.consent-ended");
    }

    /** Goods that are sold on are supplied in the database of another brand, so the migration makes no consent for them. */
    @Test
    void suppliesThatTheMigrationCannotSeeGoOnToo() {
        SupplyLine line = direct().allowedBy(MAKER, gtin);
        line.deliver(locks.codes().subList(0, 3));
        SupplyLine onward = onward(line);
        onward.allowedBy(MAKER, gtin).ship(Body.codes(locks.code(0)));
        execute(MAKER, "DELETE FROM supply_consent");

        onward.ship(Body.codes(locks.code(1)));

        assertThat(onward.consent(MAKER, gtin).getString("state")).isEqualTo("UNCONFIRMED");
    }

    private SupplyLine direct() {
        return SupplyLine.wantedBy(CUSTOMER, gtin, MAKER.organisation, MAKER.admin)
                .accepted();
    }

    private SupplyLine byDealer() {
        return SupplyLine.wantedBy(CUSTOMER, gtin, DEALER.organisation, DEALER.distributor)
                .accepted();
    }

    /** The customer sells the bought goods on, and allows that for its own part number. */
    private SupplyLine onward(SupplyLine line) {
        SupplyLine onward = SupplyLine.wantedBy(THIRD, gtin, CUSTOMER.organisation, CUSTOMER.admin)
                .accepted();
        assertThat(onward.send(Body.codes(locks.code(0))).faults()).containsOnly("supply.needs-consent");
        return onward.allowedBy(
                CUSTOMER, CUSTOMER.admin.read("products/" + line.part()).getString("gtin"));
    }

    private String read(TestBrand reader, int total) {
        return reader.organisation.name() + ": " + total + " × " + locks.ref() + " (SUPPLIED_ITEMS)";
    }

    private List<String> reads() {
        return MAKER.admin.list("people/security-log").stream()
                .map(one -> one.getString("who") + ": " + one.getString("subject"))
                .filter(one -> one.contains(locks.ref() + " (SUPPLIED_ITEMS)"))
                .toList();
    }

    private static String notices(ApiClient reader, String kind) {
        return reader.list("notices").stream()
                .filter(one -> one.getString("kind").equals(kind))
                .toList()
                .toString();
    }

    private static void execute(TestBrand brand, String change) {
        TestSessions.inTransaction(brand.organisation.id(), session -> {
            Sql.of(change).execute(session);
            return true;
        });
    }
}
