package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** Reads the recalls in force from a brand's database. */
@Dependent
class ActiveRecallReader {
    private final ReadModelQueries readModelQueries;
    private final RecalledGoodsNames recalledGoodsNames;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final RecallAnswerRepository recallAnswerRepository;
    private final RecallQueries recallQueries;
    private final UnitRepository unitRepository;
    private final RecalledSaleOffChainFinder recalledSaleOffChainFinder;

    @Inject
    ActiveRecallReader(
            ReadModelQueries readModelQueries,
            RecalledGoodsNames recalledGoodsNames,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            RecallAnswerRepository recallAnswerRepository,
            RecallQueries recallQueries,
            UnitRepository unitRepository,
            RecalledSaleOffChainFinder recalledSaleOffChainFinder) {
        this.recalledSaleOffChainFinder = recalledSaleOffChainFinder;
        this.readModelQueries = readModelQueries;
        this.recalledGoodsNames = recalledGoodsNames;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.recallAnswerRepository = recallAnswerRepository;
        this.recallQueries = recallQueries;
        this.unitRepository = unitRepository;
    }

    /** Those whose index in the log is wanted, oldest first. */
    List<RecallProgress> read(LongPredicate wanted) {
        return recallQueries.ownRecalls().stream()
                .filter(recall -> wanted.test(recall.id()) && !recall.inForce().isEmpty())
                .map(recall -> progress(recall))
                .toList();
    }

    private RecallProgress progress(BrandRecall recall) {
        List<CertifiedRecall> flags = recall.inForce();
        CertifiedRecall first = flags.getFirst();
        RecallScope scope = RecalledGoodsNames.scope(flags);
        Map<PartyId, RecallProgress.Reply> answers = recallAnswerRepository.replies(recall.flags()).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (older, newer) -> newer));
        RecallAffectedItemFinder finder = new RecallAffectedItemFinder(recallQueries, unitRepository, readModelQueries);
        Map<PartyId, RecallProgress.Reply> withArrivals = new HashMap<>(answers);
        withArrivals.replaceAll((party, reply) -> reply.withArrived(finder.arrivedAfter(scope, party, reply.at())));
        return new RecallProgress(
                recall.id(),
                recalledGoodsNames.subject(scope),
                chainReferencedDocumentRepository.document(first.doc()).map(RecallNotice::of),
                impact(finder, flags),
                withArrivals,
                recall.liftedItems());
    }

    private RecallImpact impact(RecallAffectedItemFinder finder, List<CertifiedRecall> flags) {
        RecallImpact impact = finder.of(RecalledGoodsNames.scope(flags)).orElse(RecallImpact.NOTHING);
        List<RecalledSaleOffChainFinder.Open> sales = recalledSaleOffChainFinder.of(PartyId.NONE);
        Map<BatchRef, BitSet> covered =
                sales.isEmpty() ? Map.of() : recallQueries.coverageOf(flags).items();
        for (RecalledSaleOffChainFinder.Open open : sales) {
            BitSet items = (BitSet) open.items().clone();
            items.and(covered.getOrDefault(new BatchRef(open.sale().ref()), new BitSet()));
            impact = impact.withSale(
                    new PartyId(open.sale().seller()), open.sale().region(), items.cardinality());
        }
        return impact;
    }
}
