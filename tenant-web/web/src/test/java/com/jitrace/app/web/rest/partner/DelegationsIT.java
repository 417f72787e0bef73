package com.jitrace.app.web.rest.partner;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A supplier passes an authorisation on through the REST interface. */
class DelegationsIT {
    private static final TestBrand BRAND = TestBrand.fresh("Delegating");

    @Test
    void aSupplierPassesItsAuthorisationOn() {
        TestPartner supplier = BRAND.newPartner("Foundry");
        TestPartner second = BRAND.newPartner("Workshop");
        BRAND.admin
                .post("partners/" + supplier.party + "/addressees", Body.of("parties", List.of(second.party)))
                .expect(204);
        Body scope = TestPartner.scope("ship");
        assertThat(List.of(
                        scope.and("products", List.of()),
                        scope.and("regions", List.of("Hamburg")),
                        scope.and("acts", List.of())))
                .extracting(malformed -> BRAND.admin
                        .post("partners/" + supplier.party + "/authorisations", malformed)
                        .problem(400))
                .containsOnly("SCOPE_FORM");
        supplier.authorise(scope.and("acts", List.of("authorise", "ship")));
        JsonObject own = supplier.supplier.list("delegations").getFirst();
        assertThat(own.getString("by")).isEqualTo(BRAND.party);
        assertThat(BRAND.admin.list("partners/authorisations").getFirst()).doesNotContainKey("by");

        Body request = scope.and("authorisation", own.getString("id")).and("to", second.party);
        assertThat(supplier.supplier
                        .post("delegations", request.and("acts", List.of("fly")))
                        .problem(400))
                .isEqualTo("ACT");
        assertThat(supplier.supplier
                        .post("delegations", request.and("regions", List.of("*", "DE")))
                        .problem(400))
                .isEqualTo("SCOPE_FORM");
        assertThat(supplier.supplier
                        .post("delegations", request.and("until", Long.MAX_VALUE))
                        .problem(400))
                .isEqualTo("FIELD_FORM");
        String id = supplier.supplier.record("delegations", request).getString("authorisation");
        assertThat(supplier.supplier.list("delegations"))
                .filteredOn(row -> row.getString("id").equals(id))
                .map(row -> row.getString("to"))
                .containsExactly(second.party);
    }
}
