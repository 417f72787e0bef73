package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names recalled goods. */
@Dependent
class RecalledGoodsNames {
    private static final int SUBJECT_CHARACTERS_MAX = 100;

    private final LotRepository lotRepository;
    private final UnitLabelRepository unitLabelRepository;
    private final ProductRepository productRepository;
    private final RecallScopeResolver recallScopeResolver;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    RecalledGoodsNames(
            LotRepository lotRepository,
            UnitLabelRepository unitLabelRepository,
            ProductRepository productRepository,
            RecallScopeResolver recallScopeResolver,
            BatchLotAndProductQueries batchLotAndProductQueries) {

        this.lotRepository = lotRepository;
        this.unitLabelRepository = unitLabelRepository;
        this.productRepository = productRepository;
        this.recallScopeResolver = recallScopeResolver;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    /** The goods of one entry's flags. An entry has several flags only when it names items. */
    static RecallScope scope(List<CertifiedRecall> flags) {
        CertifiedRecall.Target first = flags.getFirst().target();
        return switch (first.scope()) {
            case "product" -> new RecallScope.OfProduct(first.target());
            case "batch" -> new RecallScope.OfBatch(first.target());
            case "lot" -> new RecallScope.OfLot(first.target());
            case "unit" -> new RecallScope.OfUnit(first.target());
            default ->
                new RecallScope.OfItems(new GoodsSelection.OfRanges(flags.stream()
                                .map(CertifiedRecall::target)
                                .map(items -> new GoodsSelection.Range(
                                        new BatchRef(items.target()), items.first(), items.last()))
                                .toList())
                        .items());
        };
    }

    /** The goods in words for pages, where items are counted from 1. */
    String subject(RecallScope scope) {
        if (scope instanceof RecallScope.OfProduct product) {
            return productRepository
                    .find(new ProductId(product.product()))
                    .map(Product::name)
                    .orElse(product.product());
        } else if (scope instanceof RecallScope.OfLot lot) {
            return lotRepository.label(lot.lot()).orElse(lot.lot());
        } else if (scope instanceof RecallScope.OfUnit unit) {
            return unitLabelRepository.sscc(unit.unit()).orElse(unit.unit());
        } else if (scope instanceof RecallScope.OfItems some) {
            List<String> parts = some.items().stream()
                    .map(one -> one.batch() + " "
                            + one.ranges().ranges().stream()
                                    .map(RecalledGoodsNames::counted)
                                    .collect(Collectors.joining(",")))
                    .toList();
            String all = String.join(", ", parts);
            return all.length() <= SUBJECT_CHARACTERS_MAX ? all : all.substring(0, SUBJECT_CHARACTERS_MAX - 1) + "…";
        }
        return ((RecallScope.OfBatch) scope).batch();
    }

    private static String counted(IndexRanges.Range range) {
        int first = range.first() + 1;
        return range.count() == 1 ? String.valueOf(first) : first + "–" + (range.last() + 1);
    }

    /**
     * The lots with this label, of all products or of one; otherwise the unit with this SSCC or id, and the items that were in it and have left it.
     */
    List<RecallScope> named(String label, Optional<ProductId> product) {
        List<RecallScope> found = lotRepository.labelled(label).stream()
                .filter(lot -> product.map(lot.productId()::equals).orElse(true))
                .filter(lot -> batchLotAndProductQueries.findLot(lot.id()).isPresent())
                .<RecallScope>map(lot -> new RecallScope.OfLot(lot.id()))
                .toList();
        return found.isEmpty()
                ? unitLabelRepository
                        .unit(label)
                        .map(unit -> recallScopeResolver.ofUnit(unit))
                        .orElse(List.of())
                : found;
    }

    /** The GTIN of a product; empty when the brand has none with this id. */
    Optional<String> gtin(ProductId product) {
        return productRepository.find(product).map(Product::gtin);
    }
}
