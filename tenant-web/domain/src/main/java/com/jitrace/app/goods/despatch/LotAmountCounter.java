package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.despatch.DespatchLotComparison.LotAmount;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts pieces by product and lot, which only their brand's database knows. */
@ApplicationScoped
class LotAmountCounter {
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;
    private final ProductRepository productRepository;

    @Inject
    LotAmountCounter(
            Databases databases,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            ProductRepository productRepository) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;
        this.productRepository = productRepository;
    }

    Set<OrganisationId> brands(ItemSet pieces) {
        return pieces.refs().stream()
                .flatMap(ref -> codeLookup.findBatch(ref).stream())
                .map(IssuedBatch::brand)
                .collect(Collectors.toSet());
    }

    /** Pieces of other brands stay unidentified, so that a sender does not learn what else its receiver deals in. */
    List<LotAmount> of(ItemSet pieces, Set<OrganisationId> brands) {
        List<LotAmount> amounts = new ArrayList<>();
        for (ItemNumberRange bounds : DespatchStepQueries.bounds(pieces)) {
            ItemSet ofBatch = pieces.and(ItemSet.of(List.of(bounds)));
            amounts.addAll(codeLookup
                    .findBatch(bounds.ref())
                    .filter(batch -> brands.contains(batch.brand()))
                    .map(batch -> databases.readOnly(batch.brand(), () -> of(batch, bounds.span(), ofBatch)))
                    .orElseGet(() -> List.of(unidentified(ofBatch.count()))));
        }
        return amounts;
    }

    static LotAmount unidentified(int items) {
        return new LotAmount("", "", "", items);
    }

    private List<LotAmount> of(IssuedBatch batch, IndexSpan span, ItemSet pieces) {
        String product = productRepository.find(batch.productId()).orElseThrow().name();
        Map<String, List<ItemNumberRange>> byLot = ItemStateRun.within(
                        readModelQueries.runs(batch.ref(), span.first(), span.last()), span.first(), span.last())
                .stream()
                .collect(Collectors.groupingBy(
                        run -> run.state().lot(),
                        Collectors.mapping(run -> ItemNumberRange.of(batch.ref(), run.span()), Collectors.toList())));
        return byLot.entrySet().stream()
                .map(lot -> new LotAmount(
                        batch.gtin().value(),
                        product,
                        lotRepository
                                .label(lot.getKey())
                                .map(LotRepository::tidy)
                                .orElse(""),
                        ItemSet.of(lot.getValue()).and(pieces).count()))
                .toList();
    }
}
