package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.newSscc;

import com.jitrace.app.exchange.epcis.capture.PendingEpcisEventService;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A brand, its contract packer and a wholesaler, shared by the test classes. Each test gets two unused items and an SSCC. */
abstract class TabletTrade {
    static final TestBrand BRAND = TestBrand.fresh("Tablets");
    static final TestPartner WORKS = BRAND.newPartner("Packer");
    static final TestPartner DEALER = BRAND.newPartner("Wholesaler");
    static final TestEpcis MAKER = new TestEpcis(BRAND.admin);
    static final TestEpcis PACKER = new TestEpcis(WORKS.supplier);
    static final TestEpcis SELLER = new TestEpcis(DEALER.distributor);
    static final String PLANT = "https://id.gs1.org/414/4012345000115";
    static final String LINE = "https://id.gs1.org/414/4012345000122";
    static final String DEPOT = "https://id.gs1.org/414/4006381000017";
    static final Batch TABLETS = BRAND.issued(BRAND.product("Tablets"), 100);
    private static final AtomicInteger USED = new AtomicInteger();

    final int one = USED.getAndAdd(2);
    final String first = epc(TABLETS, one);
    final String second = epc(TABLETS, one + 1);
    final String box = newSscc();

    static {
        Stream.of(BRAND.organisation, WORKS.organisation, DEALER.organisation).forEach(TestOrganisation::shared);
        WORKS.authorise(TestPartner.scope(
                AuthorisationPreset.CONTRACT_MANUFACTURER.acts().toArray(String[]::new)));
        DEALER.authorise(TestPartner.scope("receive", "ship", "pack", "unpack", "sell", "return"));
        BRAND.admin
                .csv(
                        "sites/imports",
                        "name,kind,region,gln,partner",
                        "Plant,warehouse,DE-BW,4012345000115,",
                        "Line,warehouse,DE-BY,4012345000122," + WORKS.party,
                        "Depot,warehouse,DE-HH,4006381000017," + DEALER.party)
                .expect(200);
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of(
                            "INSERT INTO partner_addressee (party_id, sees_party_id, created_at) VALUES (?, ?, 0)",
                            WORKS.party,
                            DEALER.party)
                    .execute(session);
            return true;
        });
    }

    static long tasks(TestOrganisation organisation, Role role) {
        return organisation.as(role, APPLICATION.the(PendingEpcisEventService.class)::countTasks);
    }

    static JsonObject handle(TestEpcis person, JsonObject job, String action) {
        return person.ended(
                person.client().send("POST", "/epcis/capture/" + job.getString("captureID") + "/" + action));
    }

    static ItemState stateOf(String ref, int index) {
        return APPLICATION
                .the(Databases.class)
                .readOnly(
                        BRAND.organisation.id(),
                        () -> APPLICATION.the(ReadModelQueries.class).state(new BatchRef(ref), index));
    }

    long underWay() {
        return IntStream.of(one, one + 1)
                .filter(index -> !stateOf(TABLETS.ref(), index).addressee().isEmpty())
                .count();
    }
}
