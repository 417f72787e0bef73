package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.gateway.CertifiedBlock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Applies one certified block to an organisation's database: its read model, its outbox and its event log. */
@ApplicationScoped
class BlockProjection {
    private final ReadModel model;
    private final Outbox outbox;
    private final Events events;

    @Inject
    BlockProjection(ReadModel model, Outbox outbox, Events events) {
        this.model = model;
        this.outbox = outbox;
        this.events = events;
    }

    void apply(Session session, Visibility slice, CertifiedBlock block) {
        events.publishBlock(session, block.height(), new BlockWriter(model, session, slice, block).write());
        List<String> ours = block.batches().stream()
                .filter(batch -> slice.own().contains(batch.author()))
                .map(CertifiedBlock.Batch::batchId)
                .toList();
        outbox.markFinal(session, ours, block.height());
    }
}
