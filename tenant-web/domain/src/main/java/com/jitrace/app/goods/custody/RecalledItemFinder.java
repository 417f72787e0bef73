package com.jitrace.app.goods.custody;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the recalled ones among some items, with the words that every consumer can read, in the open database of their brand. */
@Dependent
public class RecalledItemFinder {
    /** Up to so many items, their own runs are read. For more, it is quicker to read those of the recalled lots and units. */
    private static final int SMALL_HULL_ITEMS_MAX = 2_000;

    /** The brand's words: what is wrong and what to do; the remedy is "" when there is none. */
    public record Words(String reason, String remedy) {}

    /**
     * The relevant items of a batch. What is found may also cover items between them.
     *
     * @param spans ascending, and at least one
     */
    public record Hull(BatchRef ref, ProductId product, List<IndexSpan> spans) {
        public Hull(BatchRef ref, ProductId product, IndexSpan span) {
            this(ref, product, List.of(span));
        }

        IndexSpan span() {
            return new IndexSpan(spans.getFirst().first(), spans.getLast().last());
        }

        boolean isSmall() {
            return spans.stream().mapToLong(IndexSpan::count).sum() <= SMALL_HULL_ITEMS_MAX;
        }
    }

    /** Recalled items within a hull. */
    public record Found(Hull hull, IndexSpan span, Words words) {
        private boolean goesOnWith(Found next) {
            return hull.equals(next.hull) && words.equals(next.words) && next.span.first() <= span.last() + 1;
        }

        private Found and(Found next) {
            return new Found(hull, new IndexSpan(span.first(), Math.max(span.last(), next.span.last())), words);
        }
    }

    private final ReadModelQueries readModelQueries;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final UnitRepository unitRepository;

    @Inject
    RecalledItemFinder(
            ReadModelQueries readModelQueries,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            UnitRepository unitRepository) {
        this.readModelQueries = readModelQueries;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.unitRepository = unitRepository;
    }

    public List<Found> among(List<Hull> hulls) {
        List<Found> all = new ArrayList<>();
        Map<Hull, List<ItemStateRun>> runsByHull = new HashMap<>();
        for (CertifiedRecall recall : readModelQueries.recallsInForce()) {
            Map<Hull, List<IndexSpan>> covered = covered(recall.target(), hulls, runsByHull);
            if (!covered.isEmpty()) {
                Words words = words(recall);
                covered.forEach((hull, spans) -> spans.forEach(span -> all.add(new Found(hull, span, words))));
            }
        }
        return merged(all);
    }

    /** Joins recalls with the same words, so that an item is counted once. */
    private static List<Found> merged(List<Found> all) {
        List<Found> sorted = all.stream()
                .sorted(Comparator.comparing((Found one) -> one.hull().ref())
                        .thenComparing(one -> one.words().toString())
                        .thenComparingInt(one -> one.span().first()))
                .toList();
        List<Found> merged = new ArrayList<>();
        for (Found next : sorted) {
            int end = merged.size() - 1;
            if (end >= 0 && merged.get(end).goesOnWith(next)) {
                merged.set(end, merged.get(end).and(next));
            } else {
                merged.add(next);
            }
        }
        return merged;
    }

    private Words words(CertifiedRecall recall) {
        return chainReferencedDocumentRepository
                .document(recall.doc())
                .map(notice -> new Words(unended(notice.text("reason")), notice.text("remedy")))
                .orElseGet(() -> new Words(recall.reason(), ""));
    }

    /** Removes the final full stop, because the texts of the pages continue the sentence. */
    private static String unended(String words) {
        return words.replaceFirst("[.。\\s]+$", "");
    }

    /** The items that a recall covers, for those hulls that have any. */
    private Map<Hull, List<IndexSpan>> covered(
            CertifiedRecall.Target target, List<Hull> hulls, Map<Hull, List<ItemStateRun>> runsByHull) {
        Map<Hull, List<IndexSpan>> covered = new LinkedHashMap<>();
        for (Hull hull : hulls) {
            List<IndexSpan> spans = switch (target.scope()) {
                case "product" -> target.target().equals(hull.product().value()) ? List.of(hull.span()) : List.of();
                case "batch", "items" ->
                    target.target().equals(hull.ref().value())
                            ? List.of(new IndexSpan(target.first(), target.last()))
                            : List.of();
                default ->
                    hull.isSmall()
                            ? amongRuns(
                                    target,
                                    runsByHull.computeIfAbsent(
                                            hull, unread -> readModelQueries.runs(hull.ref(), hull.spans())))
                            : ofLotOrUnit(target, hull.ref());
            };
            List<IndexSpan> within = spans.stream()
                    .flatMap(span -> span.and(hull.span()).stream())
                    .toList();
            if (!within.isEmpty()) {
                covered.put(hull, within);
            }
        }
        return covered;
    }

    private List<IndexSpan> amongRuns(CertifiedRecall.Target target, List<ItemStateRun> runs) {
        boolean ofLot = target.scope().equals("lot");
        Set<String> recalled = ofLot ? Set.of(target.target()) : Set.copyOf(unitRepository.within(target.target()));
        return runs.stream()
                .filter(run -> recalled.contains(
                        ofLot ? run.state().lot() : run.state().unit()))
                .map(ItemStateRun::span)
                .toList();
    }

    private List<IndexSpan> ofLotOrUnit(CertifiedRecall.Target target, BatchRef ref) {
        List<ItemRun> rows = target.scope().equals("lot")
                ? readModelQueries.madeIn(target.target())
                : unitRepository.contents(target.target());
        return rows.stream()
                .filter(row -> row.ref().equals(ref))
                .map(row -> row.run().span())
                .toList();
    }
}
