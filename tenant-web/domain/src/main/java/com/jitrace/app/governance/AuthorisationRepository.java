package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** The authorisations in the open database: those on the chain, and the entries that a brand adds to its outbox, whose rows it returns. */
@Dependent
class AuthorisationRepository {
    private final Outbox outbox;
    private final ReadModelQueries readModelQueries;
    private final PartnershipRepository partnershipRepository;

    @Inject
    AuthorisationRepository(
            Outbox outbox, ReadModelQueries readModelQueries, PartnershipRepository partnershipRepository) {
        this.outbox = outbox;
        this.readModelQueries = readModelQueries;
        this.partnershipRepository = partnershipRepository;
    }

    List<CertifiedAuthorisation> all() {
        return readModelQueries.authorisations();
    }

    List<CertifiedAuthorisation> forOwnGoods() {
        return readModelQueries.authorisationsForOwnGoods();
    }

    long add(SignedInUser admin, String brandParty, AuthoriseStatement authorisation) {
        return outbox.add(admin.organisation(), brandParty, "authorise", admin, List.of(authorisation));
    }

    long add(SignedInUser admin, String brandParty, RevokeAuthorisationStatement revocation) {
        return outbox.add(admin.organisation(), brandParty, "revoke", admin, List.of(revocation));
    }

    /** None for a party that is no partner of this brand. */
    List<CertifiedAuthorisation> ofPartner(String party) {
        return partnershipRepository.name(party).isPresent() ? readModelQueries.authorisationsOf(party) : List.of();
    }
}
