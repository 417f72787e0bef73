package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.TerritoryPeriod;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds in whose name the signed-in person may admit partners now. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class PartnerAdmitterFinder {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final TeamService teamService;
    private final ChainRulesVersion rules;
    private final TerritoryQueries territoryQueries;
    private final SuspensionQueries suspensionQueries;

    @Inject
    PartnerAdmitterFinder(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            TeamService teamService,
            ChainRulesVersion rules,
            TerritoryQueries territoryQueries,
            SuspensionQueries suspensionQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.teamService = teamService;
        this.rules = rules;
        this.territoryQueries = territoryQueries;
        this.suspensionQueries = suspensionQueries;
    }

    /** None for a person who is no administrator, and none before rules 3. */
    public List<PartnerAdmitter> all() {
        if (!rules.haveBrandPowers() || !teamService.mayLead()) {
            return List.of();
        }
        List<PartnerAdmitter> all = new ArrayList<>();
        for (Party party :
                organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.ACTIVE_OR_OFFERED)) {
            String brand = organisationDirectory
                    .find(party.tenant())
                    .map(Organisation::name)
                    .orElse("");
            if (party.tenant().equals(party.organisation())) {
                all.add(new PartnerAdmitter(party, brand, Optional.empty(), Set.of("*")));
            } else {
                unitOfWork.inTransaction(readModelQueries::authorisations).stream()
                        .filter(auth -> auth.toParty().equals(party.id()) && auth.allows("authorise", unitOfWork.now()))
                        .forEach(auth -> territory(party, auth)
                                .ifPresent(
                                        areas -> all.add(new PartnerAdmitter(party, brand, Optional.of(auth), areas))));
            }
        }
        return all;
    }

    /** Empty for an authorisation that is left only for old stock. */
    private Optional<Set<String>> territory(Party party, CertifiedAuthorisation right) {
        List<CertifiedAuthorisation> own =
                unitOfWork.inTransaction(() -> readModelQueries.authorisationsOf(party.id()));
        return databases.readOnly(party.tenant(), () -> territoryQueries.of(party.id(), own)).periods().stream()
                .filter(period -> period.authorisation().id().equals(right.id()) && period.isInForce(unitOfWork.now()))
                .map(TerritoryPeriod::areas)
                .findFirst();
    }

    boolean isBrandSuspended(PartnerAdmitter patron) {
        return databases.readOnly(patron.party().tenant(), suspensionQueries::isInForce);
    }

    /** @param id "" if there is only one */
    Optional<PartnerAdmitter> find(String id) {
        List<PartnerAdmitter> all = all();
        return all.stream()
                .filter(one -> one.id().equals(id) || (id.isEmpty() && all.size() == 1))
                .findFirst();
    }

    /** Why {@link #find} found none. */
    FieldFault whyNone() {
        if (!rules.haveBrandPowers()) {
            return FieldFault.of("", ChainRulesVersion.TOO_OLD);
        }
        return all().isEmpty() ? FieldFault.of("", "tiers.no-right") : FieldFault.of("under", "tiers.which-right");
    }
}
