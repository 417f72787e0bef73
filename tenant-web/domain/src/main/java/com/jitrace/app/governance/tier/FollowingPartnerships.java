package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.EntryCertified;
import com.jitrace.app.sync.readmodel.RightsQueries;
import com.jitrace.chain.entry.Revoke;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Keeps partnerships and the chain in step: a partner's first record accepts an offer, and an authorisation that arrives after the end is revoked. */
@ApplicationScoped
class FollowingPartnerships implements Subscriber {
    private static final String AUTHORISE = "entry.authorise";

    private final Databases databases;
    private final Organisations organisations;
    private final Partnerships partnerships;
    private final Outbox outbox;
    private final RightsQueries rightsQueries;

    @Inject
    FollowingPartnerships(
            Databases databases,
            Organisations organisations,
            Partnerships partnerships,
            Outbox outbox,
            RightsQueries rightsQueries) {
        this.databases = databases;
        this.organisations = organisations;
        this.partnerships = partnerships;
        this.outbox = outbox;
        this.rightsQueries = rightsQueries;
    }

    @Override
    public String name() {
        return "partnerships";
    }

    /** Every other step needs goods, which a partner gets by one of these. */
    @Override
    public Set<String> types() {
        return Set.of(
                "entry.receive",
                "entry.commission",
                "entry.release",
                "entry.return",
                "entry.observe",
                "entry.stock",
                AUTHORISE);
    }

    @Override
    public boolean mayRepeatLater(StoredEvent event) {
        return !event.type().equals(AUTHORISE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        EntryCertified entry = event.as(EntryCertified.class);
        organisations
                .partyById(entry.author())
                .filter(author -> author.organisation().equals(organisation))
                .ifPresent(author -> {
                    partnerships.accept(author);
                    partnerships.noteRecord(author);
                    if (event.type().equals(AUTHORISE)
                            && partnerships.newestState(entry.to()) == PartnershipState.ENDED) {
                        revoke(author, entry.subject());
                    }
                });
        return Result.DONE;
    }

    private void revoke(Party author, String authorisation) {
        databases.inTransaction(
                author.organisation(),
                () -> rightsQueries
                        .findAuthorisation(authorisation)
                        .filter(given -> !given.revoked())
                        .map(given -> outbox.addAgain(author.organisation(), author.id(), new Revoke(authorisation))));
    }
}
