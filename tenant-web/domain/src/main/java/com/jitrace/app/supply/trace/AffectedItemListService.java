package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.table.CsvLineWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.Writer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the items that now contain some goods as a table, as far as the organisation may see them. It has no codes, whose export needs an approval. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class AffectedItemListService {
    private static final int ITEMS_PER_QUERY_MAX = 10_000;
    private static final List<String> HEADER = List.of(
            "item",
            "batch",
            "number",
            "gtin",
            "product",
            "lot",
            "status",
            "holder",
            "on_the_way_to",
            "region",
            "customer",
            "order",
            "despatch");

    /** Reads its rows while it is written. */
    @FunctionalInterface
    public interface AffectedTable {
        void writeTo(Writer out) throws IOException;
    }

    private final UnitOfWork unitOfWork;
    private final WhereUsedFinder whereUsedFinder;
    private final ReadModelQueries readModelQueries;
    private final CodeLookup codeLookup;
    private final ProductCatalogue productCatalogue;
    private final PartyNameLookup partyNameLookup;
    private final LotRepository lotRepository;
    private final ProductDeliveryFinder productDeliveryFinder;

    @Inject
    AffectedItemListService(
            UnitOfWork unitOfWork,
            WhereUsedFinder whereUsedFinder,
            ReadModelQueries readModelQueries,
            CodeLookup codeLookup,
            ProductCatalogue productCatalogue,
            PartyNameLookup partyNameLookup,
            LotRepository lotRepository,
            ProductDeliveryFinder productDeliveryFinder) {
        this.productDeliveryFinder = productDeliveryFinder;
        this.unitOfWork = unitOfWork;
        this.whereUsedFinder = whereUsedFinder;
        this.readModelQueries = readModelQueries;
        this.codeLookup = codeLookup;
        this.productCatalogue = productCatalogue;
        this.partyNameLookup = partyNameLookup;
        this.lotRepository = lotRepository;
    }

    /** Empty if the search stopped at its limit, because a part of the list would look like all of it. */
    public Optional<AffectedTable> csv(TraceOrigin origin) {
        WhereUsedFinder.Found found = whereUsedFinder.of(unitOfWork.user().organisation(), origin);
        Map<BatchRef, BitSet> byRef = new TreeMap<>();
        found.items()
                .stretches()
                .forEach(some ->
                        byRef.computeIfAbsent(some.ref(), ref -> new BitSet()).set(some.first(), some.last() + 1));
        return found.cut()
                ? Optional.empty()
                : Optional.of(out -> {
                    out.write(CsvLineWriter.of(HEADER));
                    for (Map.Entry<BatchRef, BitSet> batch : byRef.entrySet()) {
                        write(out, codeLookup.findBatch(batch.getKey()).orElseThrow(), batch.getValue());
                    }
                });
    }

    private void write(Writer out, IssuedBatch batch, BitSet items) throws IOException {
        String product = productCatalogue
                .find(batch.brand(), batch.productId())
                .orElseThrow()
                .name();
        Map<String, String> lotNumbers = new HashMap<>(Map.of("", ""));
        Map<PartyId, String> partyNames = new HashMap<>(Map.of(PartyId.NONE, ""));
        for (int from = items.nextSetBit(0); from >= 0; from = items.nextSetBit(from + ITEMS_PER_QUERY_MAX)) {
            Map<Integer, ProductDelivery> deliveries = deliveries(batch.ref(), items, from);
            for (ItemStateRun run : visibleRuns(batch.ref(), from, from + ITEMS_PER_QUERY_MAX - 1)) {
                ItemState state = run.state();
                for (int index = items.nextSetBit(run.first());
                        index >= 0 && index <= run.last();
                        index = items.nextSetBit(index + 1)) {
                    ProductDelivery delivery = deliveries.getOrDefault(index, ProductDelivery.NONE);
                    out.write(CsvLineWriter.of(List.of(
                            batch.ref() + "/" + index,
                            batch.ref().value(),
                            String.valueOf(index + 1),
                            batch.gtin().value(),
                            product,
                            lotNumbers.computeIfAbsent(state.lot(), this::label),
                            state.status(),
                            partyNames.computeIfAbsent(state.custodian(), partyNameLookup::of),
                            partyNames.computeIfAbsent(state.addressee(), partyNameLookup::of),
                            state.status().equals(ItemState.SOLD) ? state.region() : state.place(),
                            delivery.customer(),
                            delivery.order(),
                            delivery.despatch())));
                }
            }
        }
    }

    /** By index, for the items of one query. */
    private Map<Integer, ProductDelivery> deliveries(BatchRef ref, BitSet items, int from) {
        BitSet some = items.get(0, from + ITEMS_PER_QUERY_MAX);
        some.clear(0, from);
        Map<Integer, ProductDelivery> byIndex = new HashMap<>();
        productDeliveryFinder
                .find(ref, some)
                .forEach(group -> group.items().stream().forEach(index -> byIndex.put(index, group.delivery())));
        return byIndex;
    }

    private List<ItemStateRun> visibleRuns(BatchRef ref, int first, int last) {
        return unitOfWork
                .inTransaction(() -> ItemStateRun.within(readModelQueries.runs(ref, first, last), first, last))
                .stream()
                .filter(run -> !run.state().status().isEmpty())
                .toList();
    }

    private String label(String lot) {
        return unitOfWork
                .inTransaction(() -> lotRepository.findProductionLot(lot))
                .map(ProductionLot::label)
                .orElse("");
    }
}
