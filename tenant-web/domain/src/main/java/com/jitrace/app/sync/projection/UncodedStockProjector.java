package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.CountedPartsMovement;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.UncodedPartStock;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.ItemReference;

/**
 * Writes counted parts. A balance is kept only where this organisation sees every entry that changes it: for its own parties, for its own items, and
 * for all holders of a lot of its own products.
 */
final class UncodedStockProjector {

    private final ChainVisibility slice;
    private final StatementProjector journal;
    private final PartQueries genealogy;
    private final ProjectionRepository projectionRepository;

    UncodedStockProjector(
            ProjectionRepository projectionRepository,
            PartQueries partQueries,
            ChainVisibility slice,
            StatementProjector journal) {
        this.projectionRepository = projectionRepository;

        this.slice = slice;
        this.journal = journal;
        this.genealogy = partQueries;
    }

    void write(CountedPartsStatement stock) {
        String author = journal.line().author().value();
        CountedPartsMovement.Flow flow = switch (stock.flow()) {
            case IN -> new CountedPartsMovement.Flow("", author, stock.qty());
            case OUT -> new CountedPartsMovement.Flow(author, "", stock.qty());
            case OVER -> new CountedPartsMovement.Flow(author, stock.to().orElseThrow(), stock.qty());
        };
        write(stock.lot(), StatementProjector.Step.of(stock.type(), stock.details()), flow, false);
    }

    /** @param told whether this organisation may see the entry for another reason */
    void write(String lot, StatementProjector.Step step, CountedPartsMovement.Flow flow, boolean told) {
        boolean ownLot = genealogy.lot(lot).isPresent();
        boolean from = keeps(ownLot, flow.from());
        boolean to = keeps(ownLot, flow.to());
        if (!told && !from && !to) {
            return;
        }
        journal.seen().concerned();
        journal.seen().about(lot);
        projectionRepository.insert(new CountedPartsMovement(
                new CountedPartsMovement.Id(journal.line().leaf(), lot),
                step.act(),
                journal.line().author(),
                flow,
                step.region(),
                journal.line().time()));
        if (from) {
            add(lot, flow.from(), -flow.qty());
        }
        if (to) {
            add(lot, flow.to(), flow.qty());
        }
    }

    private boolean keeps(boolean ownLot, String holder) {
        return !holder.isEmpty() && (ownLot || slice.own().contains(new PartyId(holder)) || isOwnItem(holder));
    }

    private boolean isOwnItem(String holder) {
        return holder.contains("/")
                && projectionRepository
                        .findBatch(ItemReference.parse(holder).batch())
                        .isPresent();
    }

    private void add(String lot, String holder, long more) {
        UncodedPartStock stock = genealogy.stock(lot, holder).orElseGet(() -> {
            UncodedPartStock fresh = new UncodedPartStock(new UncodedPartStock.Id(lot, holder), 0);
            projectionRepository.insert(fresh);
            return fresh;
        });
        stock.add(more);
        if (stock.qty() == 0) {
            projectionRepository.delete(stock);
        }
        projectionRepository.flush();
    }
}
