package com.jitrace.app.web.testing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** A partner of a brand and the API clients of its people. */
public final class TestPartner {
    public static final String REGION = "DE-HH";

    public final TestOrganisation organisation;
    public final String party;
    public final ApiClient distributor;
    public final ApiClient supplier;
    private final TestBrand brand;

    /** @param organisation a partner of this brand, and perhaps of others */
    public TestPartner(TestBrand brand, TestOrganisation organisation) {
        this.brand = brand;
        this.organisation = organisation;
        party = organisation.party(brand.organisation).value();
        distributor = ApiClient.of(organisation.person(Role.DISTRIBUTOR));
        supplier = ApiClient.of(organisation.person(Role.SUPPLIER));
    }

    /** These acts for all products, everywhere, from yesterday for a year; {@link Body#and} narrows it. */
    public static Body scope(String... acts) {
        long now = TestApplication.running().clock().millis();
        return Body.of("acts", List.of(acts))
                .and("products", List.of("*"))
                .and("regions", List.of("*"))
                .and("from", now - Duration.ofDays(1).toMillis())
                .and("until", now + Duration.ofDays(365).toMillis());
    }

    public void authorise(Body scope) {
        brand.admin.record("partners/" + party + "/authorisations", scope);
    }

    public void revokeAll() {
        for (JsonObject one : brand.admin.list("partners/authorisations")) {
            if (!one.getBoolean("revoked") && one.getString("to").equals(party)) {
                brand.admin.certified(brand.admin.send("DELETE", "partners/authorisations/" + one.getString("id")));
            }
        }
    }

    /** The brand ships these goods to the partner. */
    public void expects(Body goods) {
        brand.admin.record("shipments", goods.and("to", party));
    }

    /** The brand ships these goods, and the partner receives them. */
    public void holds(Body goods) {
        expects(goods);
        distributor.record("receipts", goods.in(REGION));
    }

    /** The partner ships these goods to the brand. */
    public void delivers(Body goods) {
        distributor.record("shipments", goods.and("to", brand.party).in(REGION));
    }
}
