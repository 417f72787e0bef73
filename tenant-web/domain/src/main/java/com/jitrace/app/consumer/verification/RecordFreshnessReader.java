package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Reads how current an item's record is: its block, the statements that are still pending, and whether the network stands still. */
@Dependent
class RecordFreshnessReader {

    private final Outbox outbox;
    private final ChainAvailability chainAvailability;
    private final ProjectionProgress progress;

    @Inject
    RecordFreshnessReader(Outbox outbox, ChainAvailability chainAvailability, ProjectionProgress progress) {
        this.progress = progress;
        this.outbox = outbox;
        this.chainAvailability = chainAvailability;
    }

    RecordFreshness of(List<String> waiting, ProjectionProgress.Block asOf, long now) {
        return new RecordFreshness(
                asOf.height(),
                asOf.time(),
                now,
                waiting,
                chainAvailability.standstill().isPresent());
    }

    /** The brand's decisions that are not final and may concern the item. */
    List<Outbox.OnTheWay> pending(IssuedItem item) {
        return outbox.hasOpenRows()
                ? outbox.onTheirWay(
                        List.of(new BatchItems(item.ref().value(), IndexRanges.of(item.index(), item.index()))))
                : List.of();
    }

    ProjectionProgress.Progress progressOf(OrganisationId brand) {
        return progress.of(brand);
    }
}
