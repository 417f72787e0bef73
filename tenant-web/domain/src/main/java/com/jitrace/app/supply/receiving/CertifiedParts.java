package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.Finding;
import com.jitrace.app.supply.decision.PartItem;
import com.jitrace.app.supply.decision.ScanFacts;
import com.jitrace.app.supply.hold.BlockedParts;
import com.jitrace.app.supply.hold.PartObstacles;
import com.jitrace.app.supply.part.Allotments;
import com.jitrace.app.supply.part.RecordFactQueries;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.UnitRepository;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads what the chain, the holds and the makers' records say of parts. The number of queries grows with the batches, not with the parts. */
final class CertifiedParts {
    private record Making(int first, int last, String author, String act, String region, long time) {
        /** The entry's place is that of its signer. */
        Making by(String maker) {
            return new Making(first, last, maker, act, "", time);
        }
    }

    private record Question(String party, String act, String product, String region, long time) {}

    private final Session session;
    private final ReadModelQueries readModelQueries;
    private final SupplierAuthorisation authority;
    private final long now;
    private final BlockedParts blocked;
    private final RecordFactQueries records;
    private final Map<Question, Boolean> authorised = new HashMap<>();

    CertifiedParts(Session session, ReadModelQueries readModelQueries, SupplierAuthorisation authority, long now) {
        this.session = session;
        this.readModelQueries = readModelQueries;
        this.authority = authority;
        this.now = now;
        this.blocked = new BlockedParts(session, readModelQueries);
        this.records = new RecordFactQueries(session);
    }

    /** The parts of these runs, which ascend; none when the batch is not this organisation's. */
    List<KnownPart> of(String ref, List<Run> runs) {
        Optional<CertifiedBatch> certified = readModelQueries.batch(session, ref);
        if (certified.isEmpty()) {
            return List.of();
        }
        Batch batch = new Batch(
                ref,
                certified.get().productId(),
                new Run.Span(runs.getFirst().first(), runs.getLast().last()),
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
        private final String ref;
        private final String product;
        private final PartObstacles obstacles;
        private final boolean approved;
        private final BitSet wanted = new BitSet();
        private final Map<Integer, Making> makings = new HashMap<>();
        private final Map<Integer, RecordFactQueries.RecordFacts> recorded = new HashMap<>();

        Batch(String ref, String product, Run.Span span, List<Run> runs) {
            this.ref = ref;
            this.product = product;
            this.approved = !Allotments.isFromWithdrawnSource(session, ref);
            this.obstacles = blocked.obstacles(product, ref, span, now, "");
            runs.forEach(run -> wanted.set(run.first(), run.last() + 1));
            Sql.of(
                            "SELECT first_index, last_index, author, act, region, block_time FROM rm_event WHERE ref = ? AND act IN ('commission', 'release')"
                                    + " AND first_index <= ? AND last_index >= ? ORDER BY leaf_index",
                            ref,
                            span.last(),
                            span.first())
                    .list(
                            session,
                            row -> new Making(
                                    row.getInt(1),
                                    row.getInt(2),
                                    row.getString(3),
                                    row.getString(4),
                                    row.getString(5),
                                    row.getLong(6)))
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

        Stream<KnownPart> parts(Run run) {
            ItemState state = run.state();
            List<String> units = new UnitRepository(session)
                    .around(state.unit()).stream().map(PackedUnit::id).toList();
            String sender = authority.self().isOwn(state.custodian()) ? "" : state.custodian();
            return IntStream.rangeClosed(run.first(), run.last()).mapToObj(index -> {
                Optional<RecordFactQueries.RecordFacts> record = Optional.ofNullable(recorded.get(index));
                Optional<String> enteredFor = record.flatMap(RecordFactQueries.RecordFacts::enteredFor);
                return new KnownPart(
                        new PartItem(product, ref, index),
                        record.map(RecordFactQueries.RecordFacts::lot)
                                .filter(lot -> !lot.isEmpty())
                                .orElse(state.lot()),
                        enteredFor.filter(maker -> sender.isEmpty()).orElse(sender),
                        units.isEmpty() ? "" : units.getLast(),
                        facts(index, state, warnings(run, index), enteredFor),
                        PartStanding.UNSEEN.and(record.stream()
                                .flatMap(one -> one.deviations().stream())
                                .map(one -> new Finding(true, one))
                                .toList()),
                        enteredFor.isPresent());
            });
        }

        private ScanFacts.Warnings warnings(Run run, int index) {
            Set<PartObstacles.Obstacle> found = obstacles.of(run, index);
            return new ScanFacts.Warnings(
                    found.contains(PartObstacles.Obstacle.RECALLED)
                            || found.contains(PartObstacles.Obstacle.RECALLED_INSIDE),
                    found.contains(PartObstacles.Obstacle.HELD) || found.contains(PartObstacles.Obstacle.HELD_INSIDE),
                    obstacles.expiry(run.state()),
                    List.of());
        }

        /** @param enteredFor is judged in place of the manufacturer, which has signed for it */
        private ScanFacts.Known facts(
                int index, ItemState state, ScanFacts.Warnings warnings, Optional<String> enteredFor) {
            Making made = Optional.ofNullable(makings.get(index))
                    .map(signed -> enteredFor.map(signed::by).orElse(signed))
                    .orElse(null);
            return new ScanFacts.Known(
                    product,
                    FactFinding.whereabouts(authority.self(), state),
                    made != null && may(new Question(made.author(), made.act(), product, made.region(), made.time())),
                    made != null
                            && approved
                            && may(new Question(made.author(), made.act(), product, "", now))
                            && (state.addressee().isEmpty()
                                    || may(new Question(state.custodian(), "ship", product, "", now))),
                    warnings);
        }
    }
}
