package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import com.jitrace.chain.entry.GoodsEventStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Applies certified blocks to an organisation's database: its read model, its outbox and its event log. */
@ApplicationScoped
class BlockProjection {
    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;
    private final EventPublisher eventPublisher;

    private final QueryCache cache;
    private final PartnershipRepository partnershipRepository;
    private final BlockProjector.Factory blockWriterFactory;
    private final SaleTimeReader saleTimeReader;

    @Inject
    BlockProjection(
            ReadModelQueries readModelQueries,
            Outbox outbox,
            EventPublisher eventPublisher,
            QueryCache cache,
            PartnershipRepository partnershipRepository,
            BlockProjector.Factory blockWriterFactory,
            SaleTimeReader saleTimeReader) {
        this.cache = cache;
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
        this.eventPublisher = eventPublisher;

        this.partnershipRepository = partnershipRepository;
        this.blockWriterFactory = blockWriterFactory;
        this.saleTimeReader = saleTimeReader;
    }

    /** Call it when another web node has applied blocks, so that this one does not answer from what it cached before them. */
    void appliedElsewhere() {
        cache.recheck();
    }

    /** Call it in a transaction, when another read model has taken the place of the last. */
    void replaced() {
        cache.invalidate();
    }

    void apply(EntryRecipientRepository.Parties parties, List<BlockEntrySlice> blocks) {
        // a brand may have thousands of partners, and events about goods do not ask for them
        boolean onlyGoods = blocks.stream()
                .flatMap(block -> block.entries().stream())
                .allMatch(line -> line.statement() instanceof GoodsEventStatement);
        ChainVisibility slice = new ChainVisibility(
                parties.own(), parties.brands(), onlyGoods ? Set.of() : partnershipRepository.ids());
        for (BlockEntrySlice block : blocks) {
            eventPublisher.publishBlock(
                    block.height(),
                    blockWriterFactory
                            .create(readModelQueries, slice, block, saleTimeReader.read(List.of(block)))
                            .write());
            List<String> ours = block.entries().stream()
                    .filter(line -> line.place() == 0 && slice.own().contains(line.author()))
                    .map(line -> line.batch().batchId())
                    .toList();
            outbox.markFinal(ours, block.height());
        }
    }
}
