package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import java.util.List;

/**
 * Checks whether a party may make or ship parts for this organisation: it is one of the organisation's own parties, or has an authorisation that
 * leads to one in at most three steps. The validators check authorisations as of each entry's block; this check is also made for the present time.
 */
record SupplierAuthorisation(List<CertifiedAuthorisation> authorisations, OrganisationParties self) {
    private static final int DEPTH_MAX = 3;

    SupplierAuthorisation {
        authorisations = List.copyOf(authorisations);
    }

    /** The act that must be authorised; region "" = none was declared. */
    private record RequiredScope(String act, ProductId product, String region, long time) {}

    /** Whether a party is authorised for this act at that time; region "" = in any region. */
    boolean at(PartyId party, String act, ProductId product, String region, long time) {
        return covers(party, new RequiredScope(act, product, region, time), DEPTH_MAX);
    }

    private boolean covers(PartyId party, RequiredScope wanted, int depth) {
        return self.isOwn(party)
                || depth > 0
                        && authorisations.stream()
                                .filter(auth -> auth.toParty().equals(party) && fits(auth, wanted))
                                .anyMatch(auth -> covers(auth.byParty(), wanted, depth - 1));
    }

    private static boolean fits(CertifiedAuthorisation auth, RequiredScope wanted) {
        return auth.acts().contains(wanted.act())
                && auth.covers(wanted.product())
                && auth.from() <= wanted.time()
                && wanted.time() <= auth.until()
                && (!auth.revoked() || wanted.time() < auth.revokedAt())
                && (wanted.region().isEmpty() || auth.coversRegion(wanted.region()));
    }
}
