package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads what an organisation's database says of traced goods; stops that it may not see are sealed. */
@ApplicationScoped
class TraceReader {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final ProductCatalogue productCatalogue;
    private final CodeLookup codeLookup;
    private final LotRepository lotRepository;
    private final ProductRepository productRepository;
    private final TraceStopReader traceStopReader;
    private final TraceLotQueries traceLotQueries;
    private final PartQueries partQueries;
    private final ItemRunRepository itemRunRepository;

    @Inject
    TraceReader(
            Databases databases,
            ReadModelQueries readModelQueries,
            ProductCatalogue productCatalogue,
            CodeLookup codeLookup,
            LotRepository lotRepository,
            ProductRepository productRepository,
            TraceStopReader traceStopReader,
            TraceLotQueries traceLotQueries,
            PartQueries partQueries,
            ItemRunRepository itemRunRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.productCatalogue = productCatalogue;
        this.codeLookup = codeLookup;
        this.lotRepository = lotRepository;
        this.productRepository = productRepository;
        this.traceStopReader = traceStopReader;
        this.traceLotQueries = traceLotQueries;
        this.partQueries = partQueries;
        this.itemRunRepository = itemRunRepository;
    }

    /** The journey of the first of these items. */
    List<ItemJourneyStep> journey(OrganisationId self, ItemNumberRange items) {
        return databases.inTransaction(self, () -> readModelQueries.journey(items.ref(), items.first()));
    }

    /** The items whose codes this brand issued. */
    List<ItemNumberRange> issuedBy(OrganisationId brand, List<ItemNumberRange> items) {
        return databases.inTransaction(
                brand,
                () -> items.stream()
                        .filter(some -> readModelQueries.batch(some.ref()).isPresent())
                        .toList());
    }

    Trace trace(OrganisationId self, TraceOrigin origin, AssemblyGraphSearch.Neighbours neighbours) {
        AssemblyGraphSearch walk = AssemblyGraphSearch.from(origin.items(), neighbours, Trace.NODES_MAX);
        Map<ItemNumberRange, TraceStopReader.Told> told =
                databases.inTransaction(self, () -> traceStopReader.read(stops(walk)));
        Map<BatchRef, String> names = names(
                told.keySet().stream().map(ItemNumberRange::ref).distinct().toList());
        return databases.inTransaction(self, () -> {
            List<TraceNode> nodes = new ArrayList<>();
            for (AssemblyGraphSearch.Step step : walk.steps()) {
                if (step.found() instanceof AssemblyGraphSearch.Near near) {
                    TraceStopReader.Told one = told.get(near.items());
                    TraceNode.Content content =
                            one == null ? new TraceNode.Sealed(near.items().count()) : items(near.items(), one, names);
                    nodes.add(new TraceNode(nodes.size(), step.before(), step.depth(), content, near.in(), near.out()));
                } else {
                    AssemblyGraphSearch.Counted counted = (AssemblyGraphSearch.Counted) step.found();
                    nodes.add(new TraceNode(
                            nodes.size(),
                            step.before(),
                            step.depth(),
                            pieces(counted),
                            counted.in(),
                            InstalledPartRange.Deed.UNTOLD));
                }
            }
            return new Trace(origin.title(), nodes, walk.more(), walk.deeper());
        });
    }

    private static List<ItemNumberRange> stops(AssemblyGraphSearch walk) {
        return walk.steps().stream()
                .map(AssemblyGraphSearch.Step::found)
                .filter(AssemblyGraphSearch.Near.class::isInstance)
                .map(near -> ((AssemblyGraphSearch.Near) near).items())
                .distinct()
                .toList();
    }

    /** Names of the batches' products. */
    private Map<BatchRef, String> names(List<BatchRef> refs) {
        Map<BatchRef, String> names = new HashMap<>();
        for (BatchRef ref : refs) {
            codeLookup
                    .findBatch(ref)
                    .flatMap(item -> productCatalogue.find(item.brand(), item.productId()))
                    .map(Product::name)
                    .ifPresent(name -> names.put(ref, name));
        }
        return names;
    }

    private TraceNode.Content items(ItemNumberRange items, TraceStopReader.Told told, Map<BatchRef, String> names) {
        String lot = told.state().lot();
        return new TraceNode.Items(
                items,
                names.getOrDefault(items.ref(), ""),
                told.state(),
                items.count() == 1
                        ? ItemStateCounts.of(told.state(), 1)
                        : ItemStateCounts.read(itemRunRepository, items),
                told.maker(),
                lot.isEmpty() ? traceLotQueries.recordedLots(items, told) : label(lot),
                told.records());
    }

    private TraceNode.Content pieces(AssemblyGraphSearch.Counted counted) {

        Optional<CertifiedLot> lot = partQueries.lot(counted.lot());
        if (lot.isEmpty() && partQueries.flowsOf(counted.lot(), 1).isEmpty()) {
            return new TraceNode.Sealed(counted.unit().whole(counted.pieces()));
        }
        String product = lot.flatMap(known -> productRepository.find(known.productId()))
                .map(Product::name)
                .orElse("");
        return new TraceNode.Pieces(
                label(counted.lot()),
                product,
                counted.unit().whole(counted.pieces()),
                counted.unit().amount(counted.pieces()));
    }

    private String label(String lot) {
        return lotRepository.label(lot).orElse(lot);
    }
}
