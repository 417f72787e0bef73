package com.jitrace.app.governance.territory;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/**
 * Revokes the authorisation for a partner's former territory when its time for old stock is over. One that it has passed on stays until it runs out,
 * because the partners below would end with it.
 */
@ApplicationScoped
class FormerTerritoryRevocationTask implements ScheduledTask {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final TerritoryRepository rows;
    private final Outbox outbox;
    private final ReadModelQueries readModelQueries;
    private final Clock clock;

    @Inject
    FormerTerritoryRevocationTask(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            TerritoryRepository rows,
            Outbox outbox,
            ReadModelQueries readModelQueries,
            Clock clock) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.rows = rows;
        this.outbox = outbox;
        this.readModelQueries = readModelQueries;
        this.clock = clock;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return rows.revocationSchedule();
    }

    @Override
    public void run(OrganisationId organisation) {
        organisationDirectory
                .ownParty(organisation)
                .ifPresent(brand -> databases.inTransaction(organisation, () -> revokeDue(brand)));
    }

    private int revokeDue(Party brand) {
        long now = clock.millis();
        List<String> unused = rows.takeDue(now).stream()
                .flatMap(row -> unused(row, now).stream())
                .distinct()
                .toList();
        unused.forEach(authorisation ->
                outbox.addAgain(brand.organisation(), brand.id(), new RevokeAuthorisationStatement(authorisation)));
        return unused.size();
    }

    private List<String> unused(TerritoryDecision row, long now) {
        List<CertifiedAuthorisation> given = readModelQueries.authorisationsOf(row.party());
        PartnerTerritory territory = PartnerTerritory.of(given, rows.of(row.party()));
        return given.stream()
                .filter(one -> one.lasts(now))
                .map(CertifiedAuthorisation::id)
                .filter(id -> row.replaces().contains(id) && !territory.needs(id, now) && !isPassedOn(id, now))
                .toList();
    }

    private boolean isPassedOn(String authorisation, long now) {
        return readModelQueries.authorisations().stream()
                .anyMatch(one -> one.parent().equals(authorisation) && one.lasts(now));
    }
}
