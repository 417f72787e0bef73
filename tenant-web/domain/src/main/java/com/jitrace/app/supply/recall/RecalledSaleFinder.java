package com.jitrace.app.supply.recall;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.movement.StoppedSale;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.SaleQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the sold items of the recalls in force, in the open database of their brand. */
@Dependent
class RecalledSaleFinder {
    private record Found(long recall, BatchRef ref, IndexSpan items, SaleQueries.Sale sale) {}

    private final ReadModelQueries readModelQueries;
    private final ProductRepository productRepository;
    private final RecallQueries recallQueries;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final SaleQueries saleQueries;
    private final UnitRepository unitRepository;
    private final RecalledSaleOffChainFinder recalledSaleOffChainFinder;

    @Inject
    RecalledSaleFinder(
            ReadModelQueries readModelQueries,
            ProductRepository productRepository,
            RecallQueries recallQueries,
            CommitmentOpeningRepository commitmentOpeningRepository,
            SaleQueries saleQueries,
            UnitRepository unitRepository,
            RecalledSaleOffChainFinder recalledSaleOffChainFinder) {
        this.recalledSaleOffChainFinder = recalledSaleOffChainFinder;
        this.readModelQueries = readModelQueries;
        this.productRepository = productRepository;
        this.recallQueries = recallQueries;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.saleQueries = saleQueries;
        this.unitRepository = unitRepository;
    }

    /** The parties that have sold items that a recall of this block covers, also if the brand recorded it for them. */
    Set<PartyId> sellers(long blockTime) {
        List<BrandRecall> recalls = inForce()
                .filter(recall -> recall.original().getFirst().blockTime() == blockTime)
                .toList();
        Set<PartyId> sellers = new RecallAffectedItemFinder(recallQueries, unitRepository, readModelQueries)
                        .states(recalls.stream()
                                .map(recall -> RecalledGoodsNames.scope(recall.inForce()))
                                .toList())
                        .stream()
                        .filter(state -> state.status().equals(ItemState.SOLD))
                        .map(ItemState::custodian)
                        .collect(Collectors.toCollection(HashSet::new));
        find(recalls, PartyId.NONE, Integer.MAX_VALUE)
                .forEach(one -> sellers.add(one.sale().seller()));
        offChain(recalls, PartyId.NONE).forEach(sale -> sellers.add(sale.seller()));
        return sellers;
    }

    /** Those that this party has recorded, or the brand for it: the newest recall first, and in each batch the newest sale. A brand
     * also gets all sales that are not on the chain, because nothing else shows it that those items are gone. */
    List<RecalledSale> recordedBy(PartyId party, int rowsMax) {
        List<BrandRecall> recalls = inForce().toList().reversed();
        return Stream.concat(offChain(recalls, party).stream(), describe(find(recalls, party, rowsMax)).stream())
                .sorted(Comparator.comparingLong(RecalledSale::recall).reversed())
                .limit(rowsMax)
                .toList();
    }

    private List<RecalledSale> offChain(List<BrandRecall> recalls, PartyId party) {
        List<RecalledSaleOffChainFinder.Open> sales = recalledSaleOffChainFinder.of(party);
        if (sales.isEmpty()) {
            return List.of();
        }
        Map<BatchRef, String> products = new HashMap<>();
        List<RecalledSale> found = new ArrayList<>();
        for (BrandRecall recall : recalls) {
            Map<BatchRef, BitSet> recalled = itemsOf(recall);
            for (RecalledSaleOffChainFinder.Open open : sales) {
                StoppedSale sale = open.sale();
                BitSet items = (BitSet) open.items().clone();
                items.and(recalled.getOrDefault(new BatchRef(sale.ref()), new BitSet()));
                ItemSet.of(new BatchRef(sale.ref()), items)
                        .stretches()
                        .forEach(some -> found.add(new RecalledSale(
                                recall.id(),
                                products.computeIfAbsent(new BatchRef(sale.ref()), this::product),
                                new BatchRef(sale.ref()),
                                some.first(),
                                some.last(),
                                new PartyId(sale.seller()),
                                LocalDate.parse(sale.soldOn()),
                                sale.region(),
                                sale.city())));
            }
        }
        return found;
    }

    private Map<BatchRef, BitSet> itemsOf(BrandRecall recall) {
        return new TreeMap<>(recallQueries.coverageOf(recall.inForce()).items());
    }

    /** @param party "" for the brand */
    private List<Found> find(List<BrandRecall> recalls, PartyId party, int rowsMax) {
        List<Found> found = new ArrayList<>();
        for (BrandRecall recall : recalls) {
            itemsOf(recall).forEach((ref, recalled) -> find(recall.id(), ref, recalled, party, found, rowsMax));
        }
        return found;
    }

    private Stream<BrandRecall> inForce() {
        return recallQueries.ownRecalls().stream()
                .filter(recall -> !recall.inForce().isEmpty());
    }

    private Map<PartyId, BitSet> soldBySeller(BatchRef ref, BitSet recalled) {
        Map<PartyId, BitSet> sold = new HashMap<>();
        readModelQueries.runs(ref, recalled.nextSetBit(0), recalled.length() - 1).stream()
                .filter(run -> run.state().status().equals(ItemState.SOLD))
                .forEach(run -> sold.computeIfAbsent(run.state().custodian(), seller -> new BitSet())
                        .set(run.first(), run.last() + 1));
        sold.values().forEach(items -> items.and(recalled));
        return sold;
    }

    /** An item that came back and was sold again counts by its last sale. */
    private void find(long recall, BatchRef ref, BitSet recalled, PartyId party, List<Found> found, int rowsMax) {
        Map<PartyId, BitSet> sold = soldBySeller(ref, recalled);
        if (sold.isEmpty() || found.size() >= rowsMax) {
            return;
        }
        List<PartyId> authors = List.of(
                party, readModelQueries.batch(ref).map(CertifiedBatch::brand).orElse(party));
        saleQueries
                .of(authors, ref, recalled.nextSetBit(0), recalled.length() - 1)
                .takeWhile(sale -> found.size() < rowsMax)
                .forEach(sale -> {
                    BitSet open = sold.getOrDefault(sale.seller(), new BitSet());
                    for (int first = open.nextSetBit(sale.firstIndex());
                            first >= 0 && first <= sale.lastIndex();
                            first = open.nextSetBit(first)) {
                        int last = Math.min(sale.lastIndex(), open.nextClearBit(first) - 1);
                        if (party.isEmpty() || party.equals(sale.author()) || party.equals(sale.seller())) {
                            found.add(new Found(recall, ref, new IndexSpan(first, last), sale));
                        }
                        open.clear(first, last + 1);
                    }
                });
    }

    private List<RecalledSale> describe(List<Found> found) {
        Map<String, CommitmentOpening> openings =
                commitmentOpeningRepository
                        .findAll(found.stream()
                                .map(one -> one.sale().opening())
                                .distinct()
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(CommitmentOpening::commitment, opening -> opening));
        Map<BatchRef, String> products = new HashMap<>();
        return found.stream()
                .map(one -> {
                    SaleQueries.Sale sale = one.sale();
                    Optional<CommitmentOpening> place = Optional.ofNullable(openings.get(sale.opening()));
                    return new RecalledSale(
                            one.recall(),
                            products.computeIfAbsent(one.ref(), this::product),
                            one.ref(),
                            one.items().first(),
                            one.items().last(),
                            sale.seller(),
                            place.map(opened -> opened.text("day"))
                                    .filter(day -> !day.isEmpty())
                                    .map(LocalDate::parse)
                                    .orElse(TimeZones.day(sale.soldAt(), sale.region())),
                            sale.region(),
                            place.map(opened -> opened.text("city")).orElse(""));
                })
                .toList();
    }

    private String product(BatchRef ref) {
        return String.join(
                "",
                productRepository.names(readModelQueries.batch(ref).map(CertifiedBatch::productId).stream()
                        .toList()));
    }
}
