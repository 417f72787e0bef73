package com.jitrace.app.goods.serial;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import java.util.List;

/** The partners that may put a product's items into the world at this time, such as contract packers and makers of parts. */
public record AuthorisedProducers(List<CertifiedAuthorisation> authorisations, long now) {
    public AuthorisedProducers {
        authorisations = authorisations.stream()
                .filter(one -> one.allows("commission", now) || one.allows("release", now))
                .toList();
    }

    public boolean makes(PartyId party, ProductId product) {
        return authorisations.stream().anyMatch(one -> one.toParty().equals(party) && one.covers(product));
    }

    public boolean makesAny(PartyId party) {
        return authorisations.stream().anyMatch(one -> one.toParty().equals(party));
    }
}
