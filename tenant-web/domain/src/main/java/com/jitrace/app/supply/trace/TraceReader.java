package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.PartUse;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RunRepository;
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
    private final Catalogue catalogue;
    private final CodeLookup codeLookup;
    private final LotRepository lotRepository;
    private final ProductRepository productRepository;
    private final KnownStops.Factory knownStopsFactory;
    private final TraceQueries traceQueries;
    private final PartQueries partQueries;
    private final RunRepository runRepository;

    @Inject
    TraceReader(
            Databases databases,
            ReadModelQueries readModelQueries,
            Catalogue catalogue,
            CodeLookup codeLookup,
            LotRepository lotRepository,
            ProductRepository productRepository,
            KnownStops.Factory knownStopsFactory,
            TraceQueries traceQueries,
            PartQueries partQueries,
            RunRepository runRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.catalogue = catalogue;
        this.codeLookup = codeLookup;
        this.lotRepository = lotRepository;
        this.productRepository = productRepository;
        this.knownStopsFactory = knownStopsFactory;
        this.traceQueries = traceQueries;
        this.partQueries = partQueries;
        this.runRepository = runRepository;
    }

    /** The journey of the first of these items. */
    List<ItemEvent> journey(OrganisationId self, Origin.Stretch items) {
        return databases.inTransaction(
                self, () -> readModelQueries.journey(items.ref(), items.span().first()));
    }

    /** The items whose codes this brand issued. */
    List<Origin.Stretch> issuedBy(OrganisationId brand, List<Origin.Stretch> items) {
        return databases.inTransaction(
                brand,
                () -> items.stream()
                        .filter(some -> readModelQueries.batch(some.ref()).isPresent())
                        .toList());
    }

    Trace trace(OrganisationId self, Origin origin, Walk.Neighbours neighbours) {
        Walk walk = Walk.from(origin.items(), neighbours, Trace.NODES_MAX);
        Map<Origin.Stretch, KnownStops.Told> told =
                databases.inTransaction(self, () -> knownStopsFactory.read(readModelQueries, stops(walk)));
        Map<String, String> names =
                names(told.keySet().stream().map(Origin.Stretch::ref).distinct().toList());
        return databases.inTransaction(self, () -> {
            List<Node> nodes = new ArrayList<>();
            for (Walk.Step step : walk.steps()) {
                if (step.found() instanceof Walk.Near near) {
                    KnownStops.Told one = told.get(near.items());
                    Node.Content content =
                            one == null ? new Node.Sealed(near.items().count()) : items(near.items(), one, names);
                    nodes.add(new Node(nodes.size(), step.before(), step.depth(), content, near.in(), near.out()));
                } else {
                    Walk.Counted counted = (Walk.Counted) step.found();
                    nodes.add(new Node(
                            nodes.size(),
                            step.before(),
                            step.depth(),
                            pieces(counted),
                            counted.in(),
                            PartUse.Deed.UNTOLD));
                }
            }
            return new Trace(origin.title(), nodes, walk.more(), walk.deeper());
        });
    }

    private static List<Origin.Stretch> stops(Walk walk) {
        return walk.steps().stream()
                .map(Walk.Step::found)
                .filter(Walk.Near.class::isInstance)
                .map(near -> ((Walk.Near) near).items())
                .distinct()
                .toList();
    }

    /** Names of the batches' products. */
    private Map<String, String> names(List<String> refs) {
        Map<String, String> names = new HashMap<>();
        for (String ref : refs) {
            codeLookup
                    .findBatch(ref)
                    .flatMap(item -> catalogue.find(item.brand(), item.productId()))
                    .map(Product::name)
                    .ifPresent(name -> names.put(ref, name));
        }
        return names;
    }

    private Node.Content items(Origin.Stretch items, KnownStops.Told told, Map<String, String> names) {
        String lot = told.state().lot();
        return new Node.Items(
                items,
                names.getOrDefault(items.ref(), ""),
                told.state(),
                items.count() == 1 ? Standings.of(told.state(), 1) : Standings.read(runRepository, items),
                told.maker(),
                lot.isEmpty() ? traceQueries.recordedLots(items, told) : label(lot),
                told.records());
    }

    private Node.Content pieces(Walk.Counted counted) {

        Optional<CertifiedLot> lot = partQueries.lot(counted.lot());
        if (lot.isEmpty() && partQueries.flowsOf(counted.lot(), 1).isEmpty()) {
            return new Node.Sealed(counted.unit().whole(counted.pieces()));
        }
        String product = lot.flatMap(known -> productRepository.find(known.productId()))
                .map(Product::name)
                .orElse("");
        return new Node.Pieces(
                label(counted.lot()),
                product,
                counted.unit().whole(counted.pieces()),
                counted.unit().amount(counted.pieces()));
    }

    private String label(String lot) {
        return lotRepository.label(lot).orElse(lot);
    }
}
