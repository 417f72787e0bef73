package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.supply.hold.PartUsabilityCheck;
import com.jitrace.app.supply.part.GatePartRecordQueries;
import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.PartOriginQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads what the chain, the holds and the makers' records say of parts. The number of queries grows with the batches, not with the parts. */
final class CertifiedPartReader {

    private record Question(PartyId party, String act, ProductId product, String region, long time) {}

    private final ReadModelQueries readModelQueries;
    private final SupplierAuthorisation authority;
    private final long now;
    private final BlockedPartFinder blocked;
    private final GatePartRecordQueries records;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final PartOriginQueries partOriginQueries;
    private final UnitRepository unitRepository;
    private final Map<Question, Boolean> authorised = new HashMap<>();

    CertifiedPartReader(
            BlockedPartFinder.Factory blockedPartsFactory,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            GatePartRecordQueries.Factory recordFactQueriesFactory,
            PartOriginQueries partOriginQueries,
            UnitRepository unitRepository,
            ReadModelQueries readModelQueries,
            SupplierAuthorisation authority,
            long now) {
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.partOriginQueries = partOriginQueries;
        this.unitRepository = unitRepository;

        this.readModelQueries = readModelQueries;
        this.authority = authority;
        this.now = now;
        this.blocked = blockedPartsFactory.create(readModelQueries);
        this.records = recordFactQueriesFactory.create();
    }

    /** The parts of these runs, which ascend; none when the batch is not this organisation's. */
    List<GatePartFacts> of(BatchRef ref, List<ItemStateRun> runs) {
        Optional<CertifiedBatch> certified = readModelQueries.batch(ref);
        if (certified.isEmpty()) {
            return List.of();
        }
        Batch batch = new Batch(
                ref,
                certified.get().productId(),
                new IndexSpan(runs.getFirst().first(), runs.getLast().last()),
                runs);
        return runs.stream()
                .filter(run -> !run.state().status().isEmpty())
                .flatMap(batch::parts)
                .toList();
    }

    private boolean may(Question question) {
        return authorised.computeIfAbsent(
                question, one -> authority.at(one.party(), one.act(), one.product(), one.region(), one.time()));
    }

    /** What is read once for the parts of one batch. */
    private final class Batch {
        private final BatchRef ref;
        private final ProductId product;
        private final PartUsabilityCheck obstacles;
        private final boolean approved;
        private final BitSet wanted = new BitSet();
        private final Map<Integer, PartOriginQueries.Making> makings = new HashMap<>();
        private final Map<Integer, GatePartRecordQueries.RecordFacts> recorded = new HashMap<>();

        Batch(BatchRef ref, ProductId product, IndexSpan span, List<ItemStateRun> runs) {
            this.ref = ref;
            this.product = product;
            this.approved = !supplierCodeBatchRepository.isFromWithdrawnSource(ref);
            this.obstacles = blocked.obstacles(product, ref, span, now, "");
            runs.forEach(run -> wanted.set(run.first(), run.last() + 1));
            partOriginQueries
                    .makings(ref, span.first(), span.last())
                    .forEach(made ->
                            within(made.first(), made.last()).forEach(index -> makings.putIfAbsent(index, made)));
            records.of(ref, span)
                    .forEach(record -> within(
                                    record.items().first(), record.items().last())
                            .forEach(index -> recorded.put(index, record)));
        }

        private IntStream within(int first, int last) {
            return IntStream.iterate(
                    wanted.nextSetBit(first),
                    index -> index >= 0 && index <= last,
                    index -> wanted.nextSetBit(index + 1));
        }

        Stream<GatePartFacts> parts(ItemStateRun run) {
            ItemState state = run.state();
            List<String> units = unitRepository.around(state.unit()).stream()
                    .map(PackedUnit::id)
                    .toList();
            PartyId sender = authority.self().isOwn(state.custodian()) ? PartyId.NONE : state.custodian();
            return IntStream.rangeClosed(run.first(), run.last()).mapToObj(index -> {
                Optional<GatePartRecordQueries.RecordFacts> record = Optional.ofNullable(recorded.get(index));
                Optional<PartyId> enteredFor = record.flatMap(GatePartRecordQueries.RecordFacts::enteredFor);
                return new GatePartFacts(
                        new GatePartItem(product, ref, index),
                        record.map(GatePartRecordQueries.RecordFacts::lot)
                                .filter(lot -> !lot.isEmpty())
                                .orElse(state.lot().isEmpty() ? ref.value() : state.lot()),
                        enteredFor.filter(maker -> sender.isEmpty()).orElse(sender),
                        units.isEmpty() ? "" : units.getLast(),
                        facts(index, state, warnings(run, index), enteredFor),
                        GatePartState.UNSEEN.and(record.stream()
                                .flatMap(one -> one.deviations().stream())
                                .map(one -> new SpecificationDeviation(true, one))
                                .toList()),
                        enteredFor.isPresent());
            });
        }

        private GateScanFacts.Warnings warnings(ItemStateRun run, int index) {
            Set<PartUsabilityCheck.Obstacle> found = obstacles.of(run, index);
            return new GateScanFacts.Warnings(
                    found.contains(PartUsabilityCheck.Obstacle.RECALLED)
                            || found.contains(PartUsabilityCheck.Obstacle.RECALLED_INSIDE),
                    found.contains(PartUsabilityCheck.Obstacle.HELD)
                            || found.contains(PartUsabilityCheck.Obstacle.HELD_INSIDE),
                    obstacles.expiry(run.state(), index),
                    List.of());
        }

        /** @param enteredFor is judged in place of the manufacturer, which has signed for it */
        private GateScanFacts.Known facts(
                int index, ItemState state, GateScanFacts.Warnings warnings, Optional<PartyId> enteredFor) {
            PartOriginQueries.Making made = Optional.ofNullable(makings.get(index))
                    .map(signed -> enteredFor.map(signed::by).orElse(signed))
                    .orElse(null);
            return new GateScanFacts.Known(
                    product,
                    PartFactCollector.whereabouts(authority.self(), state),
                    made != null && may(new Question(made.author(), made.act(), product, made.region(), made.time())),
                    made != null
                            && approved
                            && may(new Question(made.author(), made.act(), product, "", now))
                            && (state.addressee().isEmpty()
                                    || may(new Question(state.custodian(), "ship", product, "", now))),
                    warnings);
        }
    }

    /** Holds what each {@link CertifiedPartReader} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final BlockedPartFinder.Factory blockedPartsFactory;
        private final SupplierCodeBatchRepository supplierCodeBatchRepository;
        private final GatePartRecordQueries.Factory recordFactQueriesFactory;
        private final PartOriginQueries partOriginQueries;
        private final UnitRepository unitRepository;

        @Inject
        Factory(
                BlockedPartFinder.Factory blockedPartsFactory,
                SupplierCodeBatchRepository supplierCodeBatchRepository,
                GatePartRecordQueries.Factory recordFactQueriesFactory,
                PartOriginQueries partOriginQueries,
                UnitRepository unitRepository) {
            this.blockedPartsFactory = blockedPartsFactory;
            this.supplierCodeBatchRepository = supplierCodeBatchRepository;
            this.recordFactQueriesFactory = recordFactQueriesFactory;
            this.partOriginQueries = partOriginQueries;
            this.unitRepository = unitRepository;
        }

        CertifiedPartReader create(ReadModelQueries readModelQueries, SupplierAuthorisation authority, long now) {
            return new CertifiedPartReader(
                    blockedPartsFactory,
                    supplierCodeBatchRepository,
                    recordFactQueriesFactory,
                    partOriginQueries,
                    unitRepository,
                    readModelQueries,
                    authority,
                    now);
        }
    }
}
