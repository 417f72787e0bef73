package com.jitrace.app.supply.dossier;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedProduct;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Collects the entries that made, moved, measured and assembled the items of a trace, as far as this organisation may see them. */
@ApplicationScoped
class DossierEntryCollector {
    private final ReadModelQueries readModelQueries;

    @Inject
    DossierEntryCollector(ReadModelQueries readModelQueries) {
        this.readModelQueries = readModelQueries;
    }

    /** Log indices of the entries; sealed stops have none. */
    SortedSet<Long> leaves(Trace trace) {
        SortedSet<Long> leaves = new TreeSet<>();
        for (TraceNode node : trace.nodes()) {
            if (node.content() instanceof TraceNode.Sealed) {
                continue;
            }
            if (node.before() >= 0) {
                leaves.add(node.in().leaf());
                leaves.add(node.out().leaf());
            }
            if (node.content() instanceof TraceNode.Items items) {
                BatchRef ref = items.items().ref();
                leaves.addAll(readModelQueries.leavesOf(ref, items.items().span()));
                Optional<CertifiedBatch> batch = readModelQueries.batch(ref);
                batch.map(CertifiedBatch::leafIndex).ifPresent(leaves::add);
                batch.flatMap(known -> readModelQueries.product(known.productId()))
                        .map(CertifiedProduct::leafIndex)
                        .ifPresent(leaves::add);
            }
        }
        // 0 stands for an entry that this organisation may not see
        leaves.remove(0L);
        return leaves;
    }
}
