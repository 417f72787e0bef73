package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthoriseStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Ends the partnerships of those who were dismissed before partnerships had a state. A migration writes an event for each partner, with its party as the key. */
@ApplicationScoped
class LegacyDismissalMigrationListener implements DomainEventListener {
    private static final int PENDING_ROWS_MAX = 200;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final Projector projector;
    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;

    @Inject
    LegacyDismissalMigrationListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            Projector projector,
            ReadModelQueries readModelQueries,
            Outbox outbox) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnershipService = partnershipService;
        this.projector = projector;
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
    }

    @Override
    public String name() {
        return "dismissed-partners";
    }

    @Override
    public Set<String> types() {
        return Set.of(DomainEvent.PRIVATE + "partner.migrated");
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartyId party = new PartyId(event.key());
        if (databases.readOnly(brand, () -> awaitsAuthorisation(party))) {
            return Result.TRY_LATER;
        }
        projector.follow(brand);
        if (databases.readOnly(brand, () -> wasDismissed(readModelQueries.authorisationsOf(party)))) {
            organisationDirectory.partyById(party).ifPresent(partner -> partnershipService.end(partner, false));
        }
        return Result.DONE;
    }

    private boolean awaitsAuthorisation(PartyId party) {
        return outbox.allOnTheirWay(List.of(), PENDING_ROWS_MAX)
                .map(rows -> rows.stream()
                        .flatMap(row -> row.statements().stream())
                        .anyMatch(statement -> statement instanceof AuthoriseStatement pending
                                && pending.to().equals(party.value())))
                .orElse(true);
    }

    /** An authorisation that has merely run out ends no partnership. */
    private static boolean wasDismissed(List<CertifiedAuthorisation> given) {
        return given.stream()
                .max(Comparator.comparingLong(one -> one.revoked() ? one.revokedAt() : one.until()))
                .filter(CertifiedAuthorisation::revoked)
                .isPresent();
    }
}
