package com.jitrace.app.web.rest.customer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.ExpiringLicenceFinder;
import com.jitrace.app.governance.customer.PendingLicenceRequest;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LicencesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation OPERATORS = TestOrganisation.operator(APPLICATION);
    private static final ApiClient OPERATOR = ApiClient.of(OPERATORS.person(Role.OPERATOR));

    private static String customer(TestBrand brand) {
        return "customers/" + brand.organisation.id().value();
    }

    private static List<String> toldAfterUpkeep(TestBrand brand) {
        APPLICATION.clock().move(UnfinishedWorkTracker.LOOK_EACH);
        APPLICATION.upkeep();
        return Messages.notifications(brand.admin, "licence.");
    }

    private static List<Boolean> endsInThePast(TestBrand brand) {
        return APPLICATION.the(ExpiringLicenceFinder.class).all().stream()
                .filter(end -> end.brandName().equals(brand.organisation.name()))
                .map(ExpiringLicenceFinder.LicenceEnd::past)
                .toList();
    }

    @Test
    void aBrandWithAThousandOfItsCodesLeftIsWarnedAsksOnceAndHearsOfTheGrant() {
        TestBrand brand = TestBrand.licensed("Running low", 21_000, Duration.ofDays(365));
        String product = brand.product("Bottle");
        assertThat(toldAfterUpkeep(brand)).isEmpty();
        brand.organisation.codes(new ProductId(product), 20_000);
        toldAfterUpkeep(brand);
        assertThat(toldAfterUpkeep(brand)).containsExactly("licence.few-codes 1,000");
        assertThat(brand.user.read("licence").getInt("codesLeft")).isEqualTo(1_000);
        Body order = Body.of("product", product).and("count", 5_000);
        assertThat(brand.admin.post("batches", order).faults()).containsExactly("order.licence");

        Messages.clear(OPERATOR);
        brand.user.post("licence/requests", Body.EMPTY).expect(403);
        brand.admin.post("licence/requests", Body.EMPTY).expect(200);
        assertThat(brand.secondAdmin.post("licence/requests", Body.EMPTY).faults())
                .containsExactly("licence.asked-already");
        assertThat(Messages.notifications(OPERATOR, "licence."))
                .containsExactly("licence.requested " + brand.organisation.name());
        assertThat(OPERATORS.as(Role.OPERATOR, APPLICATION.the(CustomerAccountService.class)::requests))
                .map(PendingLicenceRequest::brandName)
                .contains(brand.organisation.name());

        OPERATOR.post(customer(brand) + "/proposals", Body.EMPTY).expect(202);
        assertThat(OPERATOR.post(customer(brand) + "/proposals", Body.EMPTY).faults())
                .containsExactly("customers.proposed-already");
        assertThat(Messages.notifications(brand.admin, "licence.granted"))
                .as("before it is final")
                .isEmpty();
        APPLICATION.settleAndPublish();

        assertThat(toldAfterUpkeep(brand))
                .containsExactlyInAnyOrder("licence.few-codes 1,000", "licence.granted 21,000");
        assertThat(brand.admin.read("licence")).doesNotContainKey("request");
        assertThat(brand.admin.read("licence").getJsonArray("warnings")).isEmpty();
        brand.admin.post("batches", order).expect(202);
        APPLICATION.settle();
    }

    @Test
    void theEndIsAnnouncedAndChangesNothingForSoldGoods() {
        TestBrand brand = TestBrand.licensed("Ending", 100, Duration.ofHours(1));
        Batch batch = brand.released(brand.product("Bottle"), 2);
        brand.admin.record("sales", batch.items(0, 0).in("FR-GES"));
        assertThat(toldAfterUpkeep(brand)).singleElement().asString().startsWith("licence.ends-soon");
        assertThat(endsInThePast(brand)).containsExactly(false);
        // idle for long enough that only the clock makes it due again
        APPLICATION.clock().move(Duration.ofMinutes(30));
        APPLICATION.upkeep();
        APPLICATION.clock().move(Duration.ofMinutes(31));

        assertThat(toldAfterUpkeep(brand)).hasSize(2).anyMatch(one -> one.startsWith("licence.ended"));
        assertThat(endsInThePast(brand)).containsExactly(true);
        assertThat(List.of(batch.state(0), batch.state(1))).containsExactly("SOLD", "RETIRED");

        OPERATOR.post(customer(brand) + "/proposals", Body.EMPTY).expect(202);
        APPLICATION.settleAndPublish();
        assertThat(batch.state(1)).isEqualTo("OPEN");
        assertThat(endsInThePast(brand)).isEmpty();
    }

    @Test
    void aGrantedPlanAndTheMonthsUsageAreInTheFileForInvoices() {
        TestBrand brand = TestBrand.licensed("Invoiced", 100, Duration.ofDays(365));
        String plan = OPERATOR.post(
                        "plans",
                        Body.of("name", "=Cellar")
                                .and("codes", 500)
                                .and("days", 90)
                                .and("price", "1,200 €"))
                .expect(200)
                .rows()
                .getFirst()
                .getString("id");
        brand.admin.post("licence/requests", Body.of("plan", plan)).expect(200);
        OPERATOR.post(customer(brand) + "/refusals", Body.of("reason", "Pay first"))
                .expect(200);
        assertThat(Messages.notifications(brand.admin, "licence.")).containsExactly("licence.declined Pay first");
        assertThat(brand.admin.read("licence")).doesNotContainKeys("plan", "request");
        brand.admin.post("licence/requests", Body.of("plan", plan)).expect(200);
        OPERATOR.post(customer(brand) + "/proposals", Body.EMPTY).expect(202);
        Batch batch = brand.released(brand.product("Bottle"), 30);
        brand.admin.record("sales", batch.items(0, 4).in("FR-GES"));
        APPLICATION
                .the(VerdictService.class)
                .check(
                        Optional.empty(),
                        batch.code(9),
                        CheckLocation.NONE,
                        new CheckVisitorData("127.0.0.1", "Mozilla/5.0", true));
        APPLICATION.deliverEvents();
        YearMonth month = YearMonth.now(APPLICATION.clock());

        String job = OPERATOR.post("usage-files", Body.of("month", month.toString()))
                .expect(202)
                .object()
                .getString("id");
        APPLICATION.settle();

        assertThat(OPERATOR.get("jobs/" + job + "/result").expect(200).text().lines())
                .contains(String.join(
                        ",",
                        month.toString(),
                        brand.organisation.id().value(),
                        brand.organisation.name(),
                        "'=Cellar,\"1,200 €\",600,30,2,1,0,active"));
        assertThat(brand.user.read("licence/usage/" + month).getInt("records")).isEqualTo(2);
        for (YearMonth other : List.of(month.minusMonths(1), month.plusMonths(1))) {
            JsonObject usage = brand.user.read("licence/usage/" + other);
            assertThat(Stream.of("codesGranted", "codesIssued", "records", "checks")
                            .map(usage::getInt))
                    .containsOnly(0);
        }
        assertThat(OPERATOR.send("DELETE", "plans/" + plan).faults()).containsExactly("plans.in-use");
        OPERATOR.post(customer(brand) + "/plan", Body.EMPTY).expect(200);
        OPERATOR.send("DELETE", "plans/" + plan).expect(204);
        assertThat(OPERATOR.list("customers")).map(one -> one.getString("name")).contains(brand.organisation.name());
    }

    @Test
    void badInputIsNamed() {
        TestBrand brand = TestBrand.shared();
        assertThat(OPERATOR.post("plans", Body.of("name", " ").and("codes", 0).and("days", 4_000))
                        .faults())
                .containsExactly("plans.name-bad", "plans.codes-bad", "plans.days-bad");
        assertThat(brand.admin.post("licence/requests", Body.of("plan", "大")).faults())
                .containsExactly("plans.unknown");
        assertThat(OPERATOR.post(customer(brand) + "/suspension", Body.of("reason", " "))
                        .faults())
                .containsExactly("customers.reason-bad");
        brand.admin.get("licence/usage/2026-13").expect(400);
        OPERATOR.post("customers/" + OPERATORS.id().value() + "/suspension", Body.of("reason", "x"))
                .expect(404);
    }

    @Test
    void aSuspensionStopsNewWorkButNeitherSalesNorChecksNorRecalls() {
        TestBrand brand = TestBrand.fresh("Unpaid");
        TestPartner shop = brand.newPartner("Shop");
        shop.authorise(TestPartner.scope("receive", "sell"));
        String product = brand.product("Bottle");
        Batch released = brand.released(product, 3);
        Batch unreleased = brand.issued(product, 3);

        OPERATOR.post(customer(brand) + "/suspension", Body.of("reason", "Invoice 17"))
                .expect(200);

        Body partner = Body.of("name", "Too late").and("login", "too@late.example");
        Map.of(
                        "batches",
                        Body.of("product", product).and("count", 1),
                        "releases",
                        unreleased.all().in("FR-GES"),
                        "products",
                        Body.of("gtin", brand.organisation.gtin(77)).and("name", "New"),
                        "tiers",
                        partner.and("preset", "SHOP"),
                        "partners/invitations",
                        partner,
                        "domains",
                        Body.of("name", "late.example"))
                .forEach((path, body) -> assertThat(brand.admin.post(path, body).faults())
                        .as(path)
                        .containsExactly(BrandSuspension.REFUSAL));
        assertThat(brand.admin
                        .post(
                                "partners/invitations",
                                Body.of("organisation", shop.organisation.id().value()))
                        .faults())
                .containsExactly(BrandSuspension.REFUSAL);
        assertThat(Messages.notifications(brand.admin, "customer.")).containsExactly("customer.suspended Invoice 17");
        brand.admin.record("products", Body.of("gtin", released.gtin()).and("name", "Bottle, with sulphites"));
        shop.holds(released.all());
        shop.distributor.record("sales", released.items(0, 0).in(TestPartner.REGION));
        assertThat(List.of(released.state(0), released.state(1))).containsExactly("SOLD", "OPEN");
        brand.approved(
                "recalls",
                Body.of("batch", released.ref()).and("reason", "Glass").and("remedy", "Return it"));
        assertThat(released.state(0)).isEqualTo("RECALLED");

        brand.admin.send("DELETE", customer(brand) + "/suspension").expect(403);
        OPERATOR.send("DELETE", customer(brand) + "/suspension").expect(204);
        brand.admin.record("releases", unreleased.all().in("FR-GES"));
        assertThat(Messages.log(brand.admin)).contains("SUSPENDED Invoice 17", "RESUMED ");
    }
}
