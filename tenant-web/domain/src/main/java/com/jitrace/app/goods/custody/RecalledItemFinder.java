package com.jitrace.app.goods.custody;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the recalled ones among some items, with the words that every consumer can read, in the open database of their brand. */
@Dependent
public class RecalledItemFinder {
    /** The brand's words: what is wrong and what to do; the remedy is "" when there is none. */
    public record Words(String reason, String remedy) {}

    /** The range from the first to the last of the relevant items of a batch. */
    public record Hull(BatchRef ref, ProductId product, IndexSpan span) {}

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
        for (CertifiedRecall recall : readModelQueries.recallsInForce()) {
            Words words = words(recall);
            for (Hull hull : hulls) {
                spans(recall.target(), hull).stream()
                        .flatMap(span -> span.and(hull.span()).stream())
                        .forEach(span -> all.add(new Found(hull, span, words)));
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

    /** The items of the hull's batch that a recall covers. */
    private List<IndexSpan> spans(CertifiedRecall.Target target, Hull hull) {
        return switch (target.scope()) {
            case "product" -> target.target().equals(hull.product().value()) ? List.of(hull.span()) : List.of();
            case "batch", "items" ->
                target.target().equals(hull.ref().value())
                        ? List.of(new IndexSpan(target.first(), target.last()))
                        : List.of();
            case "lot" -> spans(readModelQueries.madeIn(target.target()), hull);
            default -> spans(unitRepository.contents(target.target()), hull);
        };
    }

    private static List<IndexSpan> spans(List<ItemRun> rows, Hull hull) {
        return rows.stream()
                .filter(row -> row.ref().equals(hull.ref()))
                .map(row -> row.run().span())
                .toList();
    }
}
