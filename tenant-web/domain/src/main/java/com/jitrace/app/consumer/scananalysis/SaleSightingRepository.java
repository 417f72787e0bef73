package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.movement.SoldOutsideTerritoryEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Keeps the sales outside a territory among the sightings, so that map and ranking count them. In the caller's transaction on the brand's database. */
@Dependent
public class SaleSightingRepository {
    private final ChannelMapTotalsRepository.Factory channelSumRepositoryFactory;
    private final CheckSightingRepository checkSightingRepository;
    private final Session session;

    @Inject
    SaleSightingRepository(
            ChannelMapTotalsRepository.Factory channelSumRepositoryFactory,
            CheckSightingRepository checkSightingRepository,
            Session session) {
        this.channelSumRepositoryFactory = channelSumRepositoryFactory;
        this.checkSightingRepository = checkSightingRepository;
        this.session = session;
    }

    /** @param lot its label, or "" */
    public void add(SoldOutsideTerritoryEvent.Sale sale, ProductId productId, String lot, long epochDay) {
        List<CheckHistoryRepository.Item> items = IntStream.rangeClosed(sale.firstIndex(), sale.lastIndex())
                .mapToObj(index -> new CheckHistoryRepository.Item(new BatchRef(sale.ref()), index))
                .toList();
        String origin = sale.territory().getFirst();
        boolean abroad = !AreaHierarchy.overlap(sale.territory(), AreaHierarchy.country(sale.area()));
        String city = AdministrativeDivisions.city(sale.area());
        String division = AreaHierarchy.overlap(sale.territory(), city) ? sale.area() : city;
        ChannelMapTotalsRepository sums = channelSumRepositoryFactory.create();
        sums.willChange(items);
        Sql.insert(
                session,
                "INSERT INTO item_sighting (ref, item_index, holder, place, guessed, concern, product_id, lot, origin, epoch_day, abroad,"
                        + " division, origin_division, case_id, sold_there)",
                items.stream()
                        .map(item -> List.<Object>of(
                                item.ref(),
                                item.index(),
                                sale.seller(),
                                AreaHierarchy.region(sale.area()),
                                false,
                                CheckConcern.OUTSIDE.name(),
                                productId,
                                lot,
                                AreaHierarchy.region(origin),
                                epochDay,
                                abroad,
                                CheckLocation.named(division).division(),
                                CheckLocation.named(AdministrativeDivisions.city(origin))
                                        .division(),
                                sale.caseId(),
                                true))
                        .toList(),
                " ON DUPLICATE KEY UPDATE sold_there = 1, division = VALUES(division), neighbour = 0");
        sums.store();
    }

    /** Forgets the sales of these items, and returns their sellers. What a consumer had seen before a sale stays. */
    public List<PartyId> takeBack(BatchRef ref, int firstIndex, int lastIndex) {
        Sql sold = Sql.of("ref = ? AND item_index BETWEEN ? AND ? AND sold_there", ref, firstIndex, lastIndex);
        List<PartyId> sellers = Sql.of("SELECT DISTINCT holder FROM item_sighting WHERE ?", sold)
                .ids(session, PartyId::new);
        if (!sellers.isEmpty()) {
            checkSightingRepository.where(sold).and("source_hash = 0").delete();
            Sql.of("UPDATE item_sighting SET sold_there = 0 WHERE ?", sold).execute(session);
        }
        return sellers;
    }
}
