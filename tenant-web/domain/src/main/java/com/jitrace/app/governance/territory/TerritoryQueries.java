package com.jitrace.app.governance.territory;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds partners' territories, in the caller's transaction on their brand's database. */
@ApplicationScoped
public class TerritoryQueries {
    private static final int BYTES_PER_AREA = 100;

    private static final QueryCache.Query<List<TerritoryDecision>> OF_PARTY = new QueryCache.Query<>(
            rows -> BYTES_PER_AREA
                    * rows.stream().mapToInt(row -> row.areas().size()).sum(),
            "territory");

    private static final QueryCache.Query<PartnerTerritory> WHOLE = new QueryCache.Query<>(
            territory -> BYTES_PER_AREA
                    * territory.periods().stream()
                            .mapToInt(period -> period.areas().size())
                            .sum(),
            "territory",
            LicenceAndAuthorisationQueries.AUTHORISATIONS_TABLE);

    private final QueryCache cache;
    private final Session session;
    private final TerritoryRepository territoryRepository;

    @Inject
    TerritoryQueries(QueryCache cache, Session session, TerritoryRepository territoryRepository) {
        this.cache = cache;
        this.session = session;
        this.territoryRepository = territoryRepository;
    }

    /** Empty for a party that was never authorised. */
    public PartnerTerritory of(PartyId party) {
        return PartnerTerritory.of(
                session.createQuery(
                                "from CertifiedAuthorisation a where a.toParty = :party", CertifiedAuthorisation.class)
                        .setParameter("party", Sql.ascii(party))
                        .list(),
                territoryRepository.of(party));
    }

    /** The same from the cache. */
    public PartnerTerritory cached(PartyId party) {
        return cache.get(WHOLE, List.of(party), () -> of(party));
    }

    /** The same under these of its authorisations. */
    public PartnerTerritory of(PartyId party, List<CertifiedAuthorisation> authorisations) {
        return PartnerTerritory.of(authorisations, territoryRepository.of(party));
    }

    /** The same from the cache, for a caller that has the party's authorisations. */
    public PartnerTerritory cached(PartyId party, List<CertifiedAuthorisation> authorisations) {
        return PartnerTerritory.of(
                authorisations, cache.get(OF_PARTY, List.of(party), () -> territoryRepository.of(party)));
    }

    /** The territories of all who have one of these authorisations, by party. */
    public Map<PartyId, PartnerTerritory> byParty(List<CertifiedAuthorisation> authorisations) {
        Map<PartyId, List<CertifiedAuthorisation>> given =
                authorisations.stream().collect(Collectors.groupingBy(CertifiedAuthorisation::toParty));
        Map<PartyId, List<TerritoryDecision>> rows = territoryRepository.of(given.keySet()).stream()
                .collect(Collectors.groupingBy(TerritoryDecision::party));
        return given.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        own -> PartnerTerritory.of(own.getValue(), rows.getOrDefault(own.getKey(), List.of()))));
    }
}
