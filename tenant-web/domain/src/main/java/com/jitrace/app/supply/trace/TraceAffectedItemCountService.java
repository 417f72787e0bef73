package com.jitrace.app.supply.trace;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Counts the recalled, held and used items among the stops of a trace, as far as the organisation was told. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TraceAffectedItemCountService {
    /** Numbers of items. */
    public record Warning(long recalled, long held, long used) {}

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final CurrentUser user;
    private final BlockedPartFinder.Factory blockedPartsFactory;
    private final TraceLotQueries traceLotQueries;
    private final PartQueries partQueries;

    @Inject
    TraceAffectedItemCountService(
            Databases databases,
            ReadModelQueries readModelQueries,
            CurrentUser user,
            BlockedPartFinder.Factory blockedPartsFactory,
            TraceLotQueries traceLotQueries,
            PartQueries partQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.user = user;
        this.blockedPartsFactory = blockedPartsFactory;
        this.traceLotQueries = traceLotQueries;
        this.partQueries = partQueries;
    }

    /** By the id of the stop; stops without a warning may be left out. */
    public Map<Integer, Warning> of(Trace trace) {
        return databases.inTransaction(user.required().organisation(), () -> {
            traceLotQueries.readOnly();
            BlockedPartFinder blocked = blockedPartsFactory.create(readModelQueries);
            Map<Integer, Warning> warnings = new HashMap<>();
            Map<BatchRef, BitSet> used = usedByBatch(trace);
            for (TraceNode node : trace.nodes()) {
                if (node.content() instanceof TraceNode.Items stop) {
                    warnings.put(
                            node.id(),
                            of(
                                    blocked,
                                    stop,
                                    Objects.requireNonNull(used.get(stop.items().ref()))));
                }
            }
            return warnings;
        });
    }

    /** One query for all stops of a batch. */
    private Map<BatchRef, BitSet> usedByBatch(Trace trace) {
        Map<BatchRef, IndexSpan> hulls = new HashMap<>();
        for (TraceNode node : trace.nodes()) {
            if (node.content() instanceof TraceNode.Items stop) {
                hulls.merge(
                        stop.items().ref(),
                        stop.items().span(),
                        (one, other) -> new IndexSpan(
                                Math.min(one.first(), other.first()), Math.max(one.last(), other.last())));
            }
        }
        Map<BatchRef, BitSet> used = new HashMap<>();
        hulls.forEach((ref, hull) -> used.put(ref, partQueries.used(ref, hull)));
        return used;
    }

    private Warning of(BlockedPartFinder blocked, TraceNode.Items stop, BitSet used) {
        BatchRef ref = stop.items().ref();
        IndexSpan span = stop.items().span();
        ProductId product =
                readModelQueries.batch(ref).map(CertifiedBatch::productId).orElse(ProductId.NONE);
        List<ItemStateRun> runs = stop.count() == 1 || !blocked.mayConcern(product, ref)
                ? List.of(new ItemStateRun(span.first(), span.last(), stop.state()))
                : ItemStateRun.within(readModelQueries.runs(ref, span.first(), span.last()), span.first(), span.last());
        return new Warning(
                runs.stream()
                        .mapToLong(run -> blocked.recalled(product, ref, run).cardinality())
                        .sum(),
                runs.stream()
                        .mapToLong(run -> blocked.held(ref, run).cardinality())
                        .sum(),
                used.get(span.first(), span.last() + 1).cardinality());
    }
}
