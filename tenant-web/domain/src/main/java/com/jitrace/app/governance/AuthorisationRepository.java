package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.entry.Authorise;
import com.jitrace.chain.entry.Revoke;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The authorisations in the open database: those on the chain, and the entries that a brand adds to its outbox, whose rows it returns. */
@Dependent
class AuthorisationRepository {
    private final Session session;
    private final Outbox outbox;
    private final ReadModel model;

    @Inject
    AuthorisationRepository(Session session, Outbox outbox, ReadModel model) {
        this.session = session;
        this.outbox = outbox;
        this.model = model;
    }

    List<CertifiedAuthorisation> all() {
        return model.authorisations(session);
    }

    List<CertifiedAuthorisation> forOwnGoods() {
        return model.authorisationsForOwnGoods(session);
    }

    long add(SignedIn admin, String brandParty, Authorise authorisation) {
        return outbox.add(session, admin.organisation(), brandParty, "authorise", admin, List.of(authorisation));
    }

    long add(SignedIn admin, String brandParty, Revoke revocation) {
        return outbox.add(session, admin.organisation(), brandParty, "revoke", admin, List.of(revocation));
    }
}
