package com.jitrace.app.supply.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SupplierAuthorisationTest {
    private static final PartyId BRAND = new PartyId("b".repeat(32));
    private static final PartyId SUPPLIER = new PartyId("5".repeat(32));
    private static final PartyId SUB = new PartyId("6".repeat(32));
    private static final ProductId BRAKE = new ProductId("1".repeat(32));
    private static final OrganisationParties SELF =
            new OrganisationParties(new OrganisationId("0".repeat(32)), BRAND, Set.of(BRAND));

    @Test
    void theOrganisationItselfNeedsNone() {
        assertThat(new SupplierAuthorisation(List.of(), SELF).at(BRAND, "commission", BRAKE, "", 5))
                .isTrue();
        assertThat(new SupplierAuthorisation(List.of(), SELF).at(SUPPLIER, "commission", BRAKE, "", 5))
                .isFalse();
    }

    @Test
    void anAuthorisationCountsWithinItsActsProductsRegionsAndTime() {
        SupplierAuthorisation authority = new SupplierAuthorisation(List.of(given(BRAND, SUPPLIER)), SELF);
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "", 100)).isTrue();
        assertThat(authority.at(SUPPLIER, "sell", BRAKE, "", 100)).isFalse();
        assertThat(authority.at(SUPPLIER, "commission", new ProductId("2".repeat(32)), "", 100))
                .isFalse();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "", 9)).isFalse();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "", 201)).isFalse();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "DE-BY", 100)).isTrue();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "FR-ARA", 100)).isFalse();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "", 100)).isTrue();
    }

    @Test
    void whatWasMadeBeforeARevocationWasAllowedThenAndIsNotNow() {
        CertifiedAuthorisation revoked = given(BRAND, SUPPLIER);
        revoked.revoke(120);
        SupplierAuthorisation authority = new SupplierAuthorisation(List.of(revoked), SELF);
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "DE-BY", 119)).isTrue();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "DE-BY", 120)).isFalse();
        assertThat(authority.at(SUPPLIER, "commission", BRAKE, "", 130)).isFalse();
    }

    @Test
    void aSubSupplierStandsOnWhoeverAuthorisedIt() {
        SupplierAuthorisation both =
                new SupplierAuthorisation(List.of(given(BRAND, SUPPLIER), given(SUPPLIER, SUB)), SELF);
        assertThat(both.at(SUB, "commission", BRAKE, "", 100)).isTrue();
        assertThat(new SupplierAuthorisation(List.of(given(SUPPLIER, SUB)), SELF).at(SUB, "commission", BRAKE, "", 100))
                .as("the supplier itself is not authorised")
                .isFalse();
        assertThat(new SupplierAuthorisation(List.of(given(SUPPLIER, SUB), given(SUB, SUPPLIER)), SELF)
                        .at(SUB, "commission", BRAKE, "", 100))
                .as("two that authorise each other")
                .isFalse();
    }

    private static CertifiedAuthorisation given(PartyId by, PartyId to) {
        return new CertifiedAuthorisation(
                "a".repeat(32), by, to, List.of("commission", "ship"), List.of(BRAKE.value()), List.of("DE"), 10, 200);
    }
}
