package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Keeps partnerships and the chain in step: a partner's first record accepts an offer, and an authorisation that arrives after the end is revoked. */
@ApplicationScoped
class PartnershipChainListener implements DomainEventListener {
    private static final String AUTHORISE = "entry.authorise";

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final Outbox outbox;
    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;

    @Inject
    PartnershipChainListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            Outbox outbox,
            LicenceAndAuthorisationQueries licenceAndAuthorisationQueries) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnershipService = partnershipService;
        this.outbox = outbox;
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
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
        EntryCertifiedEvent entry = event.as(EntryCertifiedEvent.class);
        organisationDirectory
                .partyById(new PartyId(entry.author()))
                .filter(author -> author.organisation().equals(organisation))
                .ifPresent(author -> {
                    partnershipService.accept(author);
                    partnershipService.noteRecord(author);
                    if (event.type().equals(AUTHORISE)
                            && partnershipService.newestState(new PartyId(entry.to())) == PartnershipState.ENDED) {
                        revoke(author, entry.subject());
                    }
                });
        return Result.DONE;
    }

    private void revoke(Party author, String authorisation) {
        databases.inTransaction(
                author.organisation(),
                () -> licenceAndAuthorisationQueries
                        .findAuthorisation(authorisation)
                        .filter(given -> !given.revoked())
                        .map(given -> outbox.addAgain(
                                author.organisation(), author.id(), new RevokeAuthorisationStatement(authorisation))));
    }
}
