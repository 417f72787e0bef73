package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Divides goods among the suppliers that made them, in the manufacturer's open database. */
@Dependent
class QualityClaimShareFinder {
    private static final int LOTS_CHARACTERS_MAX = 1_000;

    /** @param lots the supplier's own numbers for the items, with commas between them */
    record Share(ItemSet items, String lots) {}

    private final QualityClaimRepository qualityClaimRepository;
    private final SupplierLotQueries supplierLotQueries;
    private final ReadModelQueries readModelQueries;

    @Inject
    QualityClaimShareFinder(
            QualityClaimRepository qualityClaimRepository,
            SupplierLotQueries supplierLotQueries,
            ReadModelQueries readModelQueries) {
        this.qualityClaimRepository = qualityClaimRepository;
        this.supplierLotQueries = supplierLotQueries;
        this.readModelQueries = readModelQueries;
    }

    /** By the supplier's party. The chain does not name a supplier that never signs in, but its records do. */
    Map<PartyId, Share> find(ItemSet goods) {
        Map<PartyId, ItemSet> made = new TreeMap<>();
        for (PartyId party : qualityClaimRepository.signingMakers(goods.refs())) {
            made.put(
                    party,
                    goods.and(ItemSet.of(goods.stretches().stream()
                            .flatMap(some ->
                                    readModelQueries.handled(some.ref(), some.span(), Set.of(party.value())).stream()
                                            .map(span -> ItemNumberRange.of(some.ref(), span)))
                            .toList())));
        }
        List<SupplierLot> lots = supplierLotQueries.of(goods);
        lots.forEach(lot -> made.merge(lot.party(), lot.items(), ItemSet::or));
        made.values().removeIf(ItemSet::isEmpty);
        Map<PartyId, Share> shares = new TreeMap<>();
        made.forEach((party, items) -> shares.put(party, new Share(items, numbers(lots, party))));
        return shares;
    }

    private static String numbers(List<SupplierLot> lots, PartyId party) {
        String all = lots.stream()
                .filter(lot -> lot.party().equals(party) && !lot.number().isEmpty())
                .map(SupplierLot::number)
                .distinct()
                .collect(Collectors.joining(", "));
        return all.length() <= LOTS_CHARACTERS_MAX
                ? all
                : all.substring(0, all.lastIndexOf(", ", LOTS_CHARACTERS_MAX - 3)) + ", …";
    }
}
