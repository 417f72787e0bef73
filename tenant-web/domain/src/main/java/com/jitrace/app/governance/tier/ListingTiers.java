package com.jitrace.app.governance.tier;

import com.jitrace.app.goods.arrival.Arrivals;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.Partner;
import com.jitrace.app.organisation.partner.PartnerRows;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.site.SiteRows;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists partners as a tree: all of them for a brand, and for a distributor those below it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class ListingTiers {
    /**
     * A partner. Its own partners follow it in the list.
     *
     * @param parent the party above it, or ""
     * @param level 1 for the caller's own partners
     * @param regions of its authorisations that have not ended; none when the partnership is over
     * @param territory its areas at present, down to cities and counties
     * @param items that it holds or expects; only a brand sees them, others get 0
     * @param joined whether it has an account
     */
    public record TierRow(
            String party,
            String name,
            String brand,
            String parent,
            int level,
            List<String> regions,
            List<String> territory,
            boolean admitsOthers,
            long sites,
            long items,
            boolean joined,
            Receipts receipts,
            PartnershipState state,
            boolean ofOwnBrand,
            boolean readsCodes) {
        public boolean isAuthorised() {
            return !regions.isEmpty();
        }
    }

    /** Whether a partner records what it receives. */
    public enum Receipts {
        RECORDED,
        NONE_SO_FAR,
        /** The brand has said that it records nothing. */
        NOT_EXPECTED
    }

    /** What one brand's database says about its partners. */
    private record Directory(
            String brand,
            Map<String, List<Partner>> byParent,
            Map<String, List<CertifiedAuthorisation>> lasting,
            Function<String, List<String>> territories,
            Map<String, Long> sites,
            Map<String, Long> items,
            Set<String> joined,
            Set<String> silent,
            Set<String> calledSilent,
            Function<String, PartnershipState> states,
            boolean ownBrand,
            Set<String> codeReaders) {
        Stream<TierRow> below(String parent, int level) {
            return byParent.getOrDefault(parent, List.of()).stream()
                    .flatMap(partner ->
                            Stream.concat(Stream.of(row(partner, level)), below(partner.partyId(), level + 1)));
        }

        private TierRow row(Partner partner, int level) {
            String party = partner.partyId();
            List<CertifiedAuthorisation> own = lasting.getOrDefault(party, List.of());
            return new TierRow(
                    party,
                    partner.name(),
                    brand,
                    partner.parent(),
                    level,
                    own.stream()
                            .flatMap(auth -> auth.regions().stream())
                            .distinct()
                            .sorted()
                            .toList(),
                    territories.apply(party),
                    own.stream().anyMatch(auth -> auth.acts().contains("authorise")),
                    sites.getOrDefault(party, 0L),
                    items.getOrDefault(party, 0L),
                    joined.contains(party),
                    calledSilent.contains(party)
                            ? Receipts.NOT_EXPECTED
                            : silent.contains(party) ? Receipts.NONE_SO_FAR : Receipts.RECORDED,
                    states.apply(party),
                    ownBrand,
                    codeReaders.contains(party));
        }
    }

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final Partners partners;
    private final ReadModel model;
    private final Partnerships partnerships;

    @Inject
    ListingTiers(
            UnitOfWork unitOfWork,
            Organisations organisations,
            Partners partners,
            ReadModel model,
            Partnerships partnerships) {
        this.partnerships = partnerships;
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.partners = partners;
        this.model = model;
    }

    public List<TierRow> all() {
        OrganisationId self = unitOfWork.user().organisation();
        return partnerships.lasting(self).stream()
                .filter(party ->
                        !party.tenant().equals(self) || unitOfWork.user().has(Role.BRAND_ADMIN))
                .flatMap(party -> party.tenant().equals(self)
                        ? directory(self, true).below("", 1)
                        : directory(party.tenant(), false).below(party.id(), 1))
                .toList();
    }

    /** Whether this partner of the brand has an account. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public boolean hasJoined(String party) {
        return joined(unitOfWork.user().organisation()).contains(party);
    }

    private Set<String> joined(OrganisationId brand) {
        return Set.copyOf(unitOfWork.inControlDatabase(Sql.of(
                "SELECT p.id FROM party p WHERE p.tenant_id = ? AND EXISTS (SELECT 1 FROM account a WHERE a.organisation_id = p.organisation_id)",
                brand.value())::texts));
    }

    /** The items that lie with partners whose authorisations have all ended. */
    @Allowed(Role.BRAND_ADMIN)
    public long strandedItems() {
        return unitOfWork.inOwnDatabase(Sql.of(
                "SELECT SUM(h.items) FROM partner p JOIN rm_holding h ON h.addressee = '' AND h.custodian = p.party_id AND h.status = 'released'"
                        + " WHERE NOT EXISTS (SELECT 1 FROM rm_authorisation a WHERE a.to_party = p.party_id AND a.revoked_at = 0 AND a.until_time >= ?)",
                unitOfWork.now())::number);
    }

    private Function<String, List<String>> territories(Map<String, PartnerTerritory> byParty) {
        return party -> byParty.getOrDefault(party, PartnerTerritory.NONE).lasting(unitOfWork.now());
    }

    private Directory directory(OrganisationId brand, boolean own) {
        String name = organisations.find(brand).map(Organisation::name).orElse("");
        List<Partner> all = partners.all(brand);
        Set<String> joined = joined(brand);
        Function<String, PartnershipState> states =
                partnerships.states(all.stream().map(Partner::partyId).toList());
        Sql items = Sql.of(
                "SELECT IF(addressee = '', custodian, addressee), SUM(items) FROM rm_holding WHERE status = 'released' GROUP BY 1");
        return unitOfWork.inDatabaseOf(
                brand,
                session -> new Directory(
                        name,
                        all.stream().collect(Collectors.groupingBy(Partner::parent)),
                        model.authorisations(session).stream()
                                .filter(auth -> auth.lasts(unitOfWork.now()))
                                .collect(Collectors.groupingBy(CertifiedAuthorisation::toParty)),
                        territories(TerritoryQueries.byParty(session, model.authorisations(session))),
                        new SiteRows(session).countsByPartner(),
                        own ? items.sums(session) : Map.of(),
                        joined,
                        Arrivals.silentPartners(session),
                        new PartnerRows(session).calledSilent(),
                        states,
                        own,
                        new PartnerRows(session).codeReaders()));
    }
}
