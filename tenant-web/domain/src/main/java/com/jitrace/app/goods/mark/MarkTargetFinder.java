package com.jitrace.app.goods.mark;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.despatch.DespatchNumberQueries;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the goods that the signed-in brand means for a mark. */
@ApplicationScoped
class MarkTargetFinder {
    private static final int TITLE_NAMES_MAX = 5;

    /** Items or a product; neither if there are refusals. */
    record Target(String title, ItemSet items, ProductId productId, List<MovementRefusal> refusals) {
        static Target of(String title, ItemSet items) {
            return new Target(title, items, ProductId.NONE, List.of());
        }

        static Target refused(String key) {
            return new Target("", ItemSet.NONE, ProductId.NONE, List.of(new MovementRefusal("", key)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final SelectionResolver selections;
    private final ProductCatalogue productCatalogue;
    private final ReadModelQueries readModelQueries;
    private final DespatchNumberQueries despatchNumberQueries;

    @Inject
    MarkTargetFinder(
            UnitOfWork unitOfWork,
            SelectionResolver selections,
            ProductCatalogue productCatalogue,
            ReadModelQueries readModelQueries,
            DespatchNumberQueries despatchNumberQueries) {
        this.unitOfWork = unitOfWork;
        this.selections = selections;
        this.productCatalogue = productCatalogue;
        this.readModelQueries = readModelQueries;
        this.despatchNumberQueries = despatchNumberQueries;
    }

    Target find(MarkTargetInput name) {
        String text = name.text();
        if (text.isEmpty()) {
            return Target.refused("goods-mark.no-goods");
        }
        return switch (name.kind()) {
            case CODES ->
                ofLabels(text.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList());
            case DESPATCH -> ofDespatch(unitOfWork.inTransaction(() -> despatchNumberQueries.sentAs(text)));
            case BATCH ->
                unitOfWork
                        .inTransaction(() -> readModelQueries.batch(new BatchRef(text)))
                        .map(batch -> Target.of(batch.ref().value(), ItemSet.of(batch.ref(), 0, batch.count() - 1)))
                        .orElseGet(() -> Target.refused("goods-mark.no-batch"));
            case PRODUCT ->
                Gtin.read(text)
                        .flatMap(gtin ->
                                productCatalogue.withGtin(unitOfWork.user().organisation(), gtin.value()))
                        .map(product -> new Target(product.name(), ItemSet.NONE, product.id(), List.of()))
                        .orElseGet(() -> Target.refused("goods-mark.no-product"));
        };
    }

    /** Those of the items that a buyer has by the record. */
    ItemSet sold(ItemSet items) {
        return items.and(ItemSet.of(items.refs().stream()
                .flatMap(ref -> readModelQueries.runs(ref).stream()
                        .filter(run -> run.state().status().equals(ItemState.SOLD))
                        .map(run -> new ItemNumberRange(ref, run.first(), run.last())))
                .toList()));
    }

    private static Target ofDespatch(List<Despatch> found) {
        return found.size() == 1
                ? Target.of(
                        found.getFirst().number(), ItemSet.of(found.getFirst().shipped()))
                : Target.refused(found.isEmpty() ? "goods-mark.no-despatch" : "goods-mark.several-despatches");
    }

    private Target ofLabels(List<String> lines) {
        List<GoodsSelection.Range> numbered = lines.stream()
                .flatMap(line -> ItemNumberRange.read(line).stream())
                .map(items -> new GoodsSelection.Range(items.ref(), items.first(), items.last()))
                .toList();
        GoodsSelection.Codes labels = GoodsSelection.Codes.of(lines.stream()
                .filter(line -> ItemNumberRange.read(line).isEmpty())
                .collect(Collectors.joining("\n")));
        List<ResolvedSelection> found = Stream.<GoodsSelection>concat(
                        Stream.of(new GoodsSelection.OfRanges(numbered)).filter(any -> !numbered.isEmpty()),
                        Stream.of(labels).filter(any -> !labels.typed().isEmpty()))
                .map(selection -> selections.asItems(unitOfWork.user().organisation(), selection))
                .toList();
        ItemSet items = SelectionBrandShare.looseItemsOf(found.stream()
                .flatMap(one -> one.shares().stream())
                .filter(SelectionBrandShare::own)
                .toList());
        return new Target(
                title(labels, items),
                items,
                ProductId.NONE,
                found.stream().flatMap(one -> one.refusals().stream()).toList());
    }

    /** Codes are secret, so items are named by their numbers. */
    private static String title(GoodsSelection.Codes labels, ItemSet items) {
        List<String> units = labels.typed().stream()
                .flatMap(label -> Sscc.read(label).stream())
                .map(Sscc::value)
                .toList();
        List<String> names = !units.isEmpty() && units.size() == labels.typed().size()
                ? units
                : items.stretches().stream()
                        .map(some -> some.ref() + " " + (some.first() + 1)
                                + (some.count() == 1 ? "" : "–" + (some.last() + 1)))
                        .toList();
        return names.stream()
                .limit(TITLE_NAMES_MAX)
                .collect(Collectors.joining(", ", "", names.size() > TITLE_NAMES_MAX ? ", …" : ""));
    }
}
